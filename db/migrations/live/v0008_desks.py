"""Machines that staff have made a desk, and who has come to a desk by card and PIN."""

import sqlalchemy as sa
from alembic import op

revision = "0008_desks"
down_revision = "0007_uploads"


def upgrade() -> None:
    op.add_column("device", sa.Column("desk", sa.Boolean(), nullable=False, server_default="0"))
    op.add_column(
        "door_session", sa.Column("by_pin", sa.Boolean(), nullable=False, server_default="0")
    )
    op.add_column("door_session", sa.Column("desk_of", sa.Integer()))
