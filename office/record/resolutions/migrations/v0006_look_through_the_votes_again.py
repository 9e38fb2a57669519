"""Have each session's votes looked through again, for resolutions that have lost their ground."""

from alembic import op


def upgrade() -> None:
    op.execute("UPDATE resolution_watched SET number = 0")
