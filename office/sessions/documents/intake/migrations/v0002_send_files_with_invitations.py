"""Send files with invitations."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("intake_file", sa.Column("send", sa.Boolean(), nullable=True))
