"""Let a normative resolution keep the heading that names council and session."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("resolution", sa.Column("heading", sa.Boolean(), nullable=True))
