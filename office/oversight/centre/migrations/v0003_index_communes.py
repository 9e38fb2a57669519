"""Count a body's reports in one commune without reading them."""

from alembic import op


def upgrade() -> None:
    figures = ["body", "first_due", "state", "done_on", "proven", "extended", "stopped_on"]
    op.drop_index("ix_centre_body", "feedback_case")
    op.create_index("ix_centre_body", "feedback_case", [*figures, "received_on", "commune"])
