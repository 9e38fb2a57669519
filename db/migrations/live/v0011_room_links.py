"""Sign-ins by an operator's link, which open a remote room and no other duty."""

import sqlalchemy as sa
from alembic import op

revision = "0011_room_links"
down_revision = "0010_layouts"


def upgrade() -> None:
    op.add_column(
        "door_session", sa.Column("room_only", sa.Boolean(), nullable=False, server_default="0")
    )
