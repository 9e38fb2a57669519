"""Add the clerk's pairing of consulted and adopted articles."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("consultation", sa.Column("pairing", sa.JSON(), nullable=True))
