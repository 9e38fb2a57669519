"""Note a council's superior and communes, the topic of a package, and the communes' totals."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    for table, name in (
        ("exchange_listed", "relation"),
        ("exchange_listed", "portal"),
        ("exchange_link", "list_version"),
        ("exchange_outbox", "topic"),
    ):
        op.add_column(table, sa.Column(name, sa.Text(), server_default="", nullable=False))
    op.create_index("ix_exchange_listed_relation", "exchange_listed", ["relation"])
    op.create_table(
        "exchange_totals",
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("sessions", sa.Integer()),
        sa.Column("resolutions", sa.Integer()),
        sa.Column("petitions", sa.Integer()),
        sa.Column("overdue", sa.Integer()),
        sa.PrimaryKeyConstraint("code", name=op.f("pk_exchange_totals")),
    )
