"""Sort the reports of a kind or channel without reading them."""

from alembic import op


def upgrade() -> None:
    columns = ["body", "first_due", "id", "words", "state", "code", "place", "kind", "channel"]
    op.drop_index("ix_feedback_sorted", "feedback_case")
    op.create_index("ix_feedback_sorted", "feedback_case", columns)
