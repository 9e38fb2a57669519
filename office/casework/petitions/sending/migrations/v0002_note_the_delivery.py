"""Note the day on which a body received a letter."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("petition_transfer", sa.Column("delivered_on", sa.Date(), nullable=True))
