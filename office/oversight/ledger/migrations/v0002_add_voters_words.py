"""Add voters' words."""

import sqlalchemy as sa
from alembic import op

depends_on = ["tasks/0001_add_tasks"]


def upgrade() -> None:
    op.create_table(
        "ledger_word",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("place", sa.Text(), nullable=False),
        sa.Column("word", sa.Text(), nullable=False),
        sa.Column("remark", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_ledger_word_task")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_ledger_word")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_ledger_word_task"), "ledger_word", ["task"], unique=False)
