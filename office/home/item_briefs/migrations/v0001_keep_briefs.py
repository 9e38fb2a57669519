"""Keep the briefs' extracts, hidden lines, answers and links."""

import sqlalchemy as sa
from alembic import op

depends_on = ["documents/0001_keep_documents"]


def upgrade() -> None:
    op.create_table(
        "brief_extract",
        sa.Column("rendition", sa.Integer(), nullable=False),
        sa.Column("part", sa.Text(), nullable=False),
        sa.Column("against", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("stamp", sa.Text(), nullable=False),
        sa.Column("content", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(
            ["rendition"], ["rendition.id"], name=op.f("fk_brief_extract_rendition")
        ),
        sa.PrimaryKeyConstraint("rendition", "part", "against", name=op.f("pk_brief_extract")),
    )
    op.create_table(
        "brief_hidden_line",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("line", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_brief_hidden_line")),
        sa.UniqueConstraint(
            "session", "item", "line", name=op.f("uq_brief_hidden_line_session_item_line")
        ),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "brief_answer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("rendition", sa.Integer(), nullable=False),
        sa.Column("line", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_brief_answer")),
        sa.UniqueConstraint("rendition", "line", name=op.f("uq_brief_answer_rendition_line")),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "brief_link",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=True),
        sa.Column("promise", sa.Text(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_brief_link")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_brief_link_session"), "brief_link", ["session"], unique=False)
