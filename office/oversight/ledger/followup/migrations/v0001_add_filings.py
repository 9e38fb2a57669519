"""Add filings."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "followup_filing",
        sa.Column("rendition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("fingerprint", sa.Text(), nullable=False),
        sa.Column("quoted", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("rendition", name=op.f("pk_followup_filing")),
    )
