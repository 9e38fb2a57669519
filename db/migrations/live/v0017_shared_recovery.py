"""Adds the table through which a cluster shares its recovery sheet."""

import sqlalchemy as sa
from alembic import op

revision = "0017_shared_recovery"
down_revision = "0016_enrolled_devices"


def upgrade() -> None:
    op.create_table(
        "shared_recovery",
        sa.Column("id", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("state", sa.Text(), nullable=False),
    )
