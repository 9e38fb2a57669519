"""Note whose doubts are listed."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "letter_writer",
        sa.Column("doubts_listed", sa.Boolean(), server_default=sa.false(), nullable=False),
    )
