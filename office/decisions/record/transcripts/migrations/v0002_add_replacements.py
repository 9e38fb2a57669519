"""Add replacements."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "transcript_replacement",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("batch", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("transcript", sa.Integer(), nullable=False),
        sa.Column("position", sa.Integer(), nullable=False),
        sa.Column("old_words", sa.JSON(), nullable=False),
        sa.Column("new_words", sa.JSON(), nullable=False),
        sa.Column("confirmed_by", sa.Text(), nullable=True),
        sa.Column("confirmed_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(
            ["transcript"], ["transcript.id"], name=op.f("fk_transcript_replacement_transcript")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_transcript_replacement")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_transcript_replacement_batch"), "transcript_replacement", ["batch"], unique=False
    )
    op.create_index(
        op.f("ix_transcript_replacement_transcript"),
        "transcript_replacement",
        ["transcript"],
        unique=False,
    )
