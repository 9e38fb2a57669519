"""Add villages and maps."""

import sqlalchemy as sa
from alembic import op

depends_on = ["places/0001_add_communes"]


def upgrade() -> None:
    _migrate_map_outline()
    _migrate_map_source()
    _migrate_village()


def _migrate_map_outline() -> None:
    op.create_table(
        "map_outline",
        sa.Column("commune", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("west", sa.Double(), nullable=False),
        sa.Column("south", sa.Double(), nullable=False),
        sa.Column("east", sa.Double(), nullable=False),
        sa.Column("north", sa.Double(), nullable=False),
        sa.Column("lat", sa.Double(), nullable=False),
        sa.Column("lon", sa.Double(), nullable=False),
        sa.Column("x", sa.Integer(), nullable=False),
        sa.Column("y", sa.Integer(), nullable=False),
        sa.Column("path", sa.Text(), nullable=False),
        sa.Column("rings", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(["commune"], ["commune.id"], name=op.f("fk_map_outline_commune")),
        sa.PrimaryKeyConstraint("commune", name=op.f("pk_map_outline")),
    )


def _migrate_map_source() -> None:
    op.create_table(
        "map_source",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("added_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_map_source_file")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_map_source")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_map_source_file"), "map_source", ["file"], unique=False)


def _migrate_village() -> None:
    op.create_table(
        "village",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("place", sa.Text(), nullable=False),
        sa.Column("commune", sa.Integer(), nullable=False),
        sa.Column("name_order", sa.Text(), nullable=False),
        sa.Column("place_order", sa.Text(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("identity", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["commune"], ["commune.id"], name=op.f("fk_village_commune")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_village")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_village_commune"), "village", ["commune"], unique=False)
    op.create_index(op.f("ix_village_identity"), "village", ["identity"], unique=False)
