"""Add updates, a fault for each body, what is found in a package, and the axis's own list."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    for name in ("updated", "update_reason"):
        op.add_column(
            "exchange_copy", sa.Column(name, sa.Text(), server_default="", nullable=False)
        )
    op.add_column("exchange_copy", sa.Column("hindrance", sa.JSON(none_as_null=True)))
    for name in ("signature", "warnings"):
        op.add_column("exchange_inbox", sa.Column(name, sa.JSON(none_as_null=True)))
    op.add_column("exchange_link", sa.Column("listed_at", sa.BigInteger()))
    op.create_table(
        "exchange_listed",
        *(sa.Column(it, sa.Text(), nullable=False) for it in ("code", "name", "phone", "words")),
        sa.PrimaryKeyConstraint("code", name=op.f("pk_exchange_listed")),
    )
