"""Index feedback."""

from alembic import op

depends_on = ["feedback/0001_add_feedback"]


def upgrade() -> None:
    received = ["received_on", "state", "commune", "body"]
    op.create_index("ix_centre_received", "feedback_case", received)
    counted = ["first_due", "state", "done_on", "proven", "extended", "stopped_on"]
    op.create_index("ix_centre_body", "feedback_case", ["body", *counted, "received_on"])
