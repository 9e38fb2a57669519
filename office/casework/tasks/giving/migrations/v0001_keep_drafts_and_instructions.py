"""Keep drafts and instructions."""

import sqlalchemy as sa
from alembic import op

depends_on = ["tasks/0001_add_tasks"]
_TEXTS = (
    *("owner", "state", "piece", "quote"),
    *("title", "lead", "helping", "person", "product", "amount_of", "due_basis"),
)


def upgrade() -> None:
    _migrate_task_instruction()
    _migrate_task_draft()


def _migrate_task_instruction() -> None:
    op.create_table(
        "task_instruction",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_instruction")),
        sqlite_autoincrement=True,
    )


def _migrate_task_draft() -> None:
    op.create_table(
        "task_draft",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=True),
        *(sa.Column(name, sa.Text(), nullable=False) for name in _TEXTS),
        sa.Column("amount", sa.BigInteger(), nullable=True),
        sa.Column("due", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_draft_task")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_draft")),
        sa.UniqueConstraint("key", name=op.f("uq_task_draft_key")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_task_draft_owner_state", "task_draft", ["owner", "state"], unique=False)
    op.create_index(op.f("ix_task_draft_subject"), "task_draft", ["subject"], unique=False)
    op.create_index(op.f("ix_task_draft_task"), "task_draft", ["task"], unique=False)
