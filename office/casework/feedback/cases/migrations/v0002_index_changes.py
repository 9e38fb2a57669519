"""Index the cases by the day of their last step."""

from alembic import op


def upgrade() -> None:
    op.create_index("ix_cases_moved", "feedback_case", ["moved_on", "id"], unique=False)
