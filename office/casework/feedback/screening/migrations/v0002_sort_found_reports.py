"""Sort the reports that a search finds without reading them."""

from alembic import op


def upgrade() -> None:
    columns = ["body", "first_due", "id", "words", "state", "code", "place"]
    op.create_index("ix_feedback_sorted", "feedback_case", columns)
