"""Name who is responsible for the portal and for data protection."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    for name in ("responsible", "data_protection"):
        op.add_column("portal_look", sa.Column(name, sa.Text(), server_default="", nullable=False))
