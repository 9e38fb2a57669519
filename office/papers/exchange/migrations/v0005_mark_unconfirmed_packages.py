"""Mark the packages that the axis may have taken without saying so."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "exchange_outbox",
        sa.Column("unconfirmed", sa.Boolean(), server_default=sa.false(), nullable=False),
    )
