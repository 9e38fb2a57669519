"""Keep transcripts."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_transcript()
    _migrate_transcript_passage()


def _migrate_transcript() -> None:
    op.create_table(
        "transcript",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("speech", sa.Text(), nullable=False),
        sa.Column("under", sa.JSON(), nullable=False),
        sa.Column("speaker", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("hour", sa.Text(), nullable=False),
        sa.Column("origin", sa.Text(), nullable=False),
        sa.Column("clip", sa.Text(), nullable=False),
        sa.Column("revision", sa.Integer(), nullable=False),
        sa.Column("corrected_by", sa.Text(), nullable=True),
        sa.Column("confirmed_by", sa.Text(), nullable=True),
        sa.Column("confirmed_at", sa.BigInteger(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_transcript")),
        sa.UniqueConstraint("session", "speech", name=op.f("uq_transcript_session_speech")),
        sqlite_autoincrement=True,
    )


def _migrate_transcript_passage() -> None:
    op.create_table(
        "transcript_passage",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("transcript", sa.Integer(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("words", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(
            ["transcript"], ["transcript.id"], name=op.f("fk_transcript_passage_transcript")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_transcript_passage")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_transcript_passage_transcript"), "transcript_passage", ["transcript"], unique=False
    )
