"""Add drafts and photos."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_news_draft()
    _migrate_news_photo()


def _migrate_news_draft() -> None:
    op.create_table(
        "news_draft",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("source", sa.Text(), nullable=True),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("summary", sa.Text(), nullable=False),
        sa.Column("category", sa.Text(), nullable=False),
        sa.Column("editor", sa.Text(), nullable=False),
        sa.Column("remark", sa.Text(), nullable=False),
        sa.Column("publish_at", sa.BigInteger(), nullable=True),
        sa.Column("updated_at", sa.BigInteger(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("agenda_items", sa.JSON(), nullable=False),
        sa.Column("votes", sa.JSON(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_news_draft")),
        sa.UniqueConstraint("source", name=op.f("uq_news_draft_source")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_news_draft_state"), "news_draft", ["state"], unique=False)


def _migrate_news_photo() -> None:
    op.create_table(
        "news_photo",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.Column("small", sa.Text(), nullable=False),
        sa.Column("width", sa.Integer(), nullable=False),
        sa.Column("height", sa.Integer(), nullable=False),
        sa.Column("added_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_news_photo_file")),
        sa.ForeignKeyConstraint(["small"], ["file.digest"], name=op.f("fk_news_photo_small")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_news_photo")),
        sa.UniqueConstraint("file", name=op.f("uq_news_photo_file")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_news_photo_small"), "news_photo", ["small"], unique=False)
