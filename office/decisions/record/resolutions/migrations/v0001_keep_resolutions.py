"""Keep resolutions."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_resolution()
    _migrate_resolution_recipients()
    _migrate_resolution_watched()
    _migrate_resolution_relation()
    _migrate_resolution_text()


def _migrate_resolution() -> None:
    op.create_table(
        "resolution",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("normative", sa.Boolean(), nullable=True),
        sa.Column("recipients", sa.JSON(none_as_null=True), nullable=True),
        sa.Column("effective", sa.Date(), nullable=True),
        sa.Column("expires", sa.Date(), nullable=True),
        sa.Column("paper", sa.Integer(), nullable=True),
        sa.Column("submitted_on", sa.Text(), nullable=False),
        sa.Column("document", sa.Integer(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution")),
        sa.UniqueConstraint("session", "item", name=op.f("uq_resolution_session_item")),
        sqlite_autoincrement=True,
    )


def _migrate_resolution_recipients() -> None:
    op.create_table(
        "resolution_recipients",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("normative", sa.Boolean(), nullable=False),
        sa.Column("recipients", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_recipients")),
        sa.UniqueConstraint("normative", name=op.f("uq_resolution_recipients_normative")),
        sqlite_autoincrement=True,
    )


def _migrate_resolution_watched() -> None:
    op.create_table(
        "resolution_watched",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_watched")),
    )


def _migrate_resolution_relation() -> None:
    op.create_table(
        "resolution_relation",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("resolution", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["resolution"], ["resolution.id"], name=op.f("fk_resolution_relation_resolution")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_relation")),
        sa.UniqueConstraint(
            "resolution",
            "notation",
            "year",
            name=op.f("uq_resolution_relation_resolution_notation_year"),
        ),
        sqlite_autoincrement=True,
    )


def _migrate_resolution_text() -> None:
    op.create_table(
        "resolution_text",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("basis", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=True),
        sa.Column("chosen", sa.JSON(none_as_null=True), nullable=True),
        sa.Column("reading", sa.Boolean(), nullable=False),
        sa.Column("issued_at", sa.BigInteger(), nullable=True),
        sa.Column("draft", sa.JSON(), nullable=False),
        sa.Column("doubts", sa.JSON(), nullable=False),
        sa.Column("edits", sa.JSON(), nullable=False),
        sa.Column("locked", sa.JSON(none_as_null=True), nullable=True),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(["id"], ["resolution.id"], name=op.f("fk_resolution_text_id")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_text")),
    )
