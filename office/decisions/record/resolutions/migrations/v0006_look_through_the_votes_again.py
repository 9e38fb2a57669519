"""Have each session's votes looked through again, for resolutions that have lost their ground."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "resolution_watched",
        sa.Column("with_grounds", sa.Boolean(), server_default="0", nullable=False),
    )
