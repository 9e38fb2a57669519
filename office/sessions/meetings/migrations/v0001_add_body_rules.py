"""Add body rules."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "body_rules",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("quorum", sa.Text(), nullable=False),
        sa.Column("majority", sa.Text(), nullable=False),
        sa.Column("secretary", sa.Text(), nullable=False),
        sa.Column("invited", sa.Text(), nullable=False),
        sa.Column("any_member_chairs", sa.Boolean(), nullable=False),
        sa.Column("guests_first", sa.Boolean(), nullable=False),
        sa.Column("always_votes", sa.Boolean(), nullable=False),
        sa.Column("substitutes", sa.Boolean(), nullable=False),
        sa.Column("office_serves", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_body_rules")),
        sa.UniqueConstraint("body", name=op.f("uq_body_rules_body")),
        sqlite_autoincrement=True,
    )
