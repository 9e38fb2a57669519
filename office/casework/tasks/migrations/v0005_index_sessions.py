"""Index the tasks by the meeting that gave them."""

from alembic import op


def upgrade() -> None:
    op.create_index("ix_task_session", "task", ["session"], unique=False)
