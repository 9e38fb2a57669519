"""Keep a case's own urgency and deadlines apart from those of the cases merged into it."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("feedback_case", sa.Column("own_urgent", sa.Boolean()))
    op.add_column("feedback_case", sa.Column("own_first_due", sa.Date()))
    op.add_column("feedback_case", sa.Column("own_due", sa.Date()))
    op.add_column("feedback_case", sa.Column("was_same_as", sa.Integer()))
    op.create_index(op.f("ix_feedback_case_was_same_as"), "feedback_case", ["was_same_as"])
