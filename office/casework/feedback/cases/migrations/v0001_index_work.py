"""Index the cases by their lead and by their last step."""

from alembic import op

depends_on = ["feedback/0001_add_feedback"]


def upgrade() -> None:
    work = ["unit", "state", "proven", "verdict", "done_on"]
    op.create_index("ix_cases_work", "feedback_case", work, unique=False)
    op.create_index("ix_cases_last_step", "feedback_case", ["last_step", "state"], unique=False)
