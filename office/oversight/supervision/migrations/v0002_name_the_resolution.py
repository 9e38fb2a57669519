"""Name the resolution."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("supervision", sa.Column("resolution", sa.Text(), nullable=True))
