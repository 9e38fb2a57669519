"""Add the profile."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    for name in ("level", "place", "venue", "modules_off"):
        op.add_column("portal_look", sa.Column(name, sa.Text(), nullable=True))
    op.add_column("portal_look", sa.Column("modules_chosen", sa.Boolean(), nullable=True))
