"""Add the look."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "portal_look",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("name_en", sa.Text(), nullable=False),
        sa.Column("title_en", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("phone", sa.Text(), nullable=False),
        sa.Column("email", sa.Text(), nullable=False),
        sa.Column("small", sa.Boolean(), nullable=False),
        sa.Column("emblem", sa.Text(), nullable=True),
        sa.Column("works", sa.Text(), nullable=False),
        sa.Column("lacks", sa.Text(), nullable=False),
        sa.Column("help", sa.Text(), nullable=False),
        sa.Column("tested_by", sa.Text(), nullable=False),
        sa.Column("tested_on", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(["emblem"], ["file.digest"], name=op.f("fk_portal_look_emblem")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_portal_look")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_portal_look_emblem"), "portal_look", ["emblem"], unique=False)
