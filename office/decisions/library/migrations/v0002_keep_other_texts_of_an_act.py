"""Keep other texts of an act."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "library_other_text",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("act", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("separate", sa.Text(), nullable=False),
        sa.Column("file", sa.Text(), nullable=True),
        sa.Column("file_name", sa.Text(), nullable=False),
        sa.Column("text_digest", sa.Text(), nullable=False),
        sa.Column("paragraphs", sa.JSON(), nullable=False),
        sa.Column("doubts", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(none_as_null=True), nullable=True),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_library_other_text_file")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_library_other_text")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_library_other_text_act"), "library_other_text", ["act"], unique=False)
    op.create_index(
        op.f("ix_library_other_text_file"), "library_other_text", ["file"], unique=False
    )
    op.create_index(
        op.f("ix_library_other_text_text_digest"),
        "library_other_text",
        ["text_digest"],
        unique=False,
    )
