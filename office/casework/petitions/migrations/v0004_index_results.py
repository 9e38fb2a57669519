"""Find the petitions that need a second look without reading all evaluated ones."""

from alembic import op


def upgrade() -> None:
    columns = ["state", "result", "confirmation", "result_due"]
    op.create_index("ix_petition_result", "petition", columns)
