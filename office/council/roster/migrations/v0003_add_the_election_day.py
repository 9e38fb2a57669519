"""Add the election day."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("roster_term", sa.Column("election_day", sa.Date(), nullable=True))
