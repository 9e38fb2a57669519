"""Add helper changes."""

import sqlalchemy as sa
from alembic import op

depends_on = ["tasks/0001_add_tasks"]


def upgrade() -> None:
    op.create_table(
        "task_helper_change",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("former", sa.Text(), nullable=False),
        sa.Column("present", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_helper_change_task")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_helper_change")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_task_helper_change_task"), "task_helper_change", ["task"], unique=False
    )
