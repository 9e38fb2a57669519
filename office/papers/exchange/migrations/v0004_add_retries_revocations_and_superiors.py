"""Add retries of refused packages, revocations, and more about the axis's list of bodies."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("exchange_copy", sa.Column("revoked_by", sa.Integer()))
    op.add_column("exchange_link", sa.Column("list_scheduled_at", sa.BigInteger()))
    op.add_column("exchange_link", sa.Column("list_checked_at", sa.BigInteger()))
    op.add_column("exchange_link", sa.Column("list_fault", sa.JSON(none_as_null=True)))
    for name in ("superior", "former_code"):
        op.add_column(
            "exchange_listed", sa.Column(name, sa.Text(), server_default="", nullable=False)
        )
    op.create_index("ix_exchange_listed_former_code", "exchange_listed", ["former_code"])
    op.create_index("ix_exchange_listed_name", "exchange_listed", ["name"])
    op.add_column(
        "exchange_outbox", sa.Column("failures", sa.Integer(), server_default="0", nullable=False)
    )
    op.add_column("exchange_outbox", sa.Column("last_failure", sa.JSON(none_as_null=True)))
    op.add_column("exchange_outbox", sa.Column("first_refused_at", sa.BigInteger()))
    op.add_column("exchange_outbox", sa.Column("retry_at", sa.BigInteger()))
