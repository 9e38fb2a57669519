"""Marks the devices that were enrolled by their mark, which always ask for the PIN."""

import sqlalchemy as sa
from alembic import op

revision = "0016_enrolled_devices"
down_revision = "0015_security_level"


def upgrade() -> None:
    op.add_column("device", sa.Column("enrolled", sa.Boolean(), nullable=False, server_default="0"))
