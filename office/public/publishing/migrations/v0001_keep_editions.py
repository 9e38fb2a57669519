"""Keep editions."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_edition()
    _migrate_edition_act()
    _migrate_edition_file()


def _migrate_edition() -> None:
    op.create_table(
        "edition",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("shows_at", sa.BigInteger(), nullable=False),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("items", sa.JSON(), nullable=False),
        sa.Column("renditions", sa.JSON(), nullable=False),
        sa.Column("content", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_edition")),
        sa.UniqueConstraint("kind", "key", "version", name=op.f("uq_edition_kind_key_version")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_edition_shows_at"), "edition", ["shows_at"], unique=False)


def _migrate_edition_act() -> None:
    op.create_table(
        "edition_act",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("actor", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_edition_act")),
        sqlite_autoincrement=True,
    )


def _migrate_edition_file() -> None:
    op.create_table(
        "edition_file",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("edition", sa.Integer(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["edition"], ["edition.id"], name=op.f("fk_edition_file_edition")),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_edition_file_file")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_edition_file")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_edition_file_edition"), "edition_file", ["edition"], unique=False)
    op.create_index(op.f("ix_edition_file_file"), "edition_file", ["file"], unique=False)
