"""Note strikes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "office_strike",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("change", sa.BigInteger(), nullable=False),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_office_strike")),
        sqlite_autoincrement=True,
    )
