"""Keep documents."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_document()
    _migrate_document_paper_item()
    _migrate_document_recipient()
    _migrate_rendition()
    _migrate_document_version()
    _migrate_rendition_page()
    _migrate_document_opening()


def _migrate_document() -> None:
    op.create_table(
        "document",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("number", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("to_all", sa.Boolean(), nullable=False),
        sa.Column("offline", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id"),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_document_session"), "document", ["session"])


def _migrate_document_paper_item() -> None:
    op.create_table(
        "document_paper_item",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id"),
        sa.UniqueConstraint("session", "item"),
        sqlite_autoincrement=True,
    )


def _migrate_document_recipient() -> None:
    op.create_table(
        "document_recipient",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("document", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["document"], ["document.id"]),
        sa.PrimaryKeyConstraint("id"),
        sa.UniqueConstraint("document", "person"),
        sqlite_autoincrement=True,
    )


def _migrate_rendition() -> None:
    op.create_table(
        "rendition",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("source", sa.Text(), nullable=True),
        sa.Column("pdf", sa.Text(), nullable=True),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("pages", sa.Integer(), nullable=False),
        sa.Column("outline", sa.JSON(), nullable=False),
        sa.Column("remarks", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(["pdf"], ["file.digest"]),
        sa.ForeignKeyConstraint(["source"], ["file.digest"]),
        sa.PrimaryKeyConstraint("id"),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_rendition_pdf"), "rendition", ["pdf"])
    op.create_index(op.f("ix_rendition_source"), "rendition", ["source"])


def _migrate_document_version() -> None:
    op.create_table(
        "document_version",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("document", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("rendition", sa.Integer(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("author", sa.Text(), nullable=False),
        sa.Column("added_at", sa.BigInteger(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("issued_at", sa.BigInteger(), nullable=True),
        sa.Column("withdrawn_because", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["document"], ["document.id"]),
        sa.ForeignKeyConstraint(["rendition"], ["rendition.id"]),
        sa.PrimaryKeyConstraint("id"),
        sa.UniqueConstraint("document", "number"),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_document_version_rendition"), "document_version", ["rendition"])


def _migrate_rendition_page() -> None:
    op.create_table(
        "rendition_page",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("rendition", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("width", sa.Integer(), nullable=False),
        sa.Column("height", sa.Integer(), nullable=False),
        sa.Column("picture", sa.Text(), nullable=False),
        sa.Column("thumbnail", sa.Text(), nullable=False),
        sa.Column("scanned", sa.Boolean(), nullable=False),
        sa.Column("text", sa.Text(), nullable=True),
        sa.Column("paragraphs", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(["picture"], ["file.digest"]),
        sa.ForeignKeyConstraint(["rendition"], ["rendition.id"]),
        sa.ForeignKeyConstraint(["thumbnail"], ["file.digest"]),
        sa.PrimaryKeyConstraint("id"),
        sa.UniqueConstraint("rendition", "number"),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_rendition_page_picture"), "rendition_page", ["picture"])
    op.create_index(op.f("ix_rendition_page_thumbnail"), "rendition_page", ["thumbnail"])


def _migrate_document_opening() -> None:
    op.create_table(
        "document_opening",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["version"], ["document_version.id"]),
        sa.PrimaryKeyConstraint("id"),
        sa.UniqueConstraint("version", "person"),
        sqlite_autoincrement=True,
    )
