"""Keep what is read in own resolutions."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_resolution_reading()
    _migrate_resolution_registered()


def _migrate_resolution_reading() -> None:
    op.create_table(
        "resolution_reading",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("expires", sa.Date(), nullable=True),
        sa.Column("period_end", sa.Date(), nullable=True),
        sa.Column("doubts", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_reading")),
    )


def _migrate_resolution_registered() -> None:
    op.create_table(
        "resolution_registered",
        sa.Column("paper", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("act", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("paper", name=op.f("pk_resolution_registered")),
    )
