"""Index the tasks by body."""

from alembic import op

depends_on = ["tasks/0001_add_tasks"]


def upgrade() -> None:
    figures = ["body", "body_order", "status", "due", "first_due", "done_on"]
    op.create_index("ix_task_body", "task", figures, unique=False)
