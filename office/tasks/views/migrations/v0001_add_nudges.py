"""Add nudges, and index the tasks by body."""

import sqlalchemy as sa
from alembic import op

depends_on = ["tasks/0001_add_tasks"]


def upgrade() -> None:
    op.create_table(
        "task_nudge",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_nudge_task")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_nudge")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_nudge_task"), "task_nudge", ["task"], unique=False)
    figures = ["body", "body_order", "status", "due", "first_due", "done_on"]
    op.create_index("ix_task_body", "task", figures, unique=False)
