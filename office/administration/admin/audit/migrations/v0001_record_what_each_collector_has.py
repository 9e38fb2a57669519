"""Record what each collector has."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "syslog_cursor",
        sa.Column("collector", sa.Text(), nullable=False),
        sa.Column("audit_number", sa.BigInteger(), nullable=False),
        sa.Column("audit_at", sa.BigInteger(), nullable=False),
        sa.Column("change", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("collector", name=op.f("pk_syslog_cursor")),
    )
