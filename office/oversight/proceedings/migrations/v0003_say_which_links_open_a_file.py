"""Say which links open a file."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "proceedings_target",
        sa.Column("opens_file", sa.Boolean(), nullable=False, server_default=sa.false()),
    )
