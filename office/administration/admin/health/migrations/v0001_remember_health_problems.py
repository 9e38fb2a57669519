"""Remember health problems."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "health_problem",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("finding", sa.JSON(), nullable=False),
        sa.Column("hub", sa.Text(), nullable=False),
        sa.Column("seen_at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_health_problem")),
    )
