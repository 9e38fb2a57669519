"""Add communes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "commune",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("district", sa.Text(), nullable=False),
        sa.Column("group_name", sa.Text(), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=True),
        sa.Column("last_day", sa.Date(), nullable=True),
        sa.Column("successor", sa.Integer(), nullable=True),
        sa.Column("successor_name", sa.Text(), server_default="", nullable=False),
        sa.Column("name_order", sa.Text(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("identity", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["successor"], ["commune.id"], name=op.f("fk_commune_successor")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_commune")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_commune_identity"), "commune", ["identity"], unique=False)
