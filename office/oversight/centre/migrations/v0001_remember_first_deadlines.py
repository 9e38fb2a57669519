"""Remember first deadlines."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "centre_day",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("item", sa.Integer(), nullable=False),
        sa.Column("first_due", sa.Date(), nullable=True),
        sa.Column("set_on", sa.Date(), nullable=True),
        sa.Column("done_on", sa.Date(), nullable=True),
        sa.Column("seen", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_centre_day")),
        sa.UniqueConstraint("subject", "item", name=op.f("uq_centre_day_subject_item")),
        sqlite_autoincrement=True,
    )
