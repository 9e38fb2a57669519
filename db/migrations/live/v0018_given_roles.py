"""Adds the staff roles that were given for one session, and marks older accounts as unchecked."""

import sqlalchemy as sa
from alembic import op

revision = "0018_given_roles"
down_revision = "0017_shared_recovery"


def upgrade() -> None:
    op.add_column(
        "account", sa.Column("duties_checked", sa.Boolean(), nullable=False, server_default="0")
    )
    op.create_table(
        "given_role",
        sa.Column("meeting", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("person", sa.Text(), primary_key=True),
        sa.Column("role", sa.Text(), primary_key=True),
        sa.Column("at", sa.BigInteger(), nullable=False),
    )
