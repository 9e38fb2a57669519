"""Add the casting vote."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("body_rules", sa.Column("casting_vote", sa.Boolean(), nullable=True))
