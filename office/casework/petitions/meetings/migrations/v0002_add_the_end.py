"""Add the hour at which a meeting ends."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("voter_meeting", sa.Column("ends", sa.Text(), server_default="", nullable=False))
