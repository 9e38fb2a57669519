"""Keep earlier letters."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("letter", sa.Column("reference", sa.Text(), server_default="", nullable=False))
    op.add_column("letter", sa.Column("identity", sa.Text(), server_default="", nullable=False))
    op.add_column(
        "letter", sa.Column("backlog", sa.Boolean(), server_default=sa.false(), nullable=False)
    )
