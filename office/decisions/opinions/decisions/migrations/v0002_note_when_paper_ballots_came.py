"""Note when a paper ballot was received."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("written_ballot", sa.Column("received_at", sa.BigInteger(), nullable=True))
