"""Add consultations."""

import sqlalchemy as sa
from alembic import op

depends_on = ["submissions/0001_add_submissions"]


def upgrade() -> None:
    _migrate_consultation()
    _migrate_consultation_answer()
    _migrate_consultation_text()
    _migrate_consultation_comment()


def _migrate_consultation() -> None:
    op.create_table(
        "consultation",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("opens", sa.Date(), nullable=True),
        sa.Column("closes", sa.Date(), nullable=False),
        sa.Column("published_at", sa.BigInteger(), nullable=True),
        sa.Column("withdrawn", sa.Boolean(), nullable=False),
        sa.Column("summary", sa.Integer(), nullable=True),
        sa.Column("summary_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_consultation_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_consultation")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_consultation_unit"), "consultation", ["unit"], unique=False)
    op.create_index(op.f("ix_consultation_version"), "consultation", ["version"], unique=False)


def _migrate_consultation_answer() -> None:
    op.create_table(
        "consultation_answer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("consultation", sa.Integer(), nullable=False),
        sa.Column("verdict", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["consultation"], ["consultation.id"], name=op.f("fk_consultation_answer_consultation")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_consultation_answer")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_consultation_answer_consultation"),
        "consultation_answer",
        ["consultation"],
        unique=False,
    )


def _migrate_consultation_text() -> None:
    op.create_table(
        "consultation_text",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("drafter", sa.Text(), nullable=False),
        sa.Column("about", sa.Text(), nullable=False),
        sa.Column("pieces", sa.JSON(), nullable=False),
        sa.Column("summary_docx", sa.Text(), nullable=True),
        sa.Column("summary_mark", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["id"], ["consultation.id"], name=op.f("fk_consultation_text_id")),
        sa.ForeignKeyConstraint(
            ["summary_docx"], ["file.digest"], name=op.f("fk_consultation_text_summary_docx")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_consultation_text")),
    )
    op.create_index(
        op.f("ix_consultation_text_summary_docx"),
        "consultation_text",
        ["summary_docx"],
        unique=False,
    )


def _migrate_consultation_comment() -> None:
    op.create_table(
        "consultation_comment",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("consultation", sa.Integer(), nullable=False),
        sa.Column("submission", sa.Integer(), nullable=True),
        sa.Column("part", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("author", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("edited", sa.Boolean(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("answer", sa.Integer(), nullable=True),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("moderator", sa.Text(), nullable=False),
        sa.Column("moderated_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(
            ["answer"], ["consultation_answer.id"], name=op.f("fk_consultation_comment_answer")
        ),
        sa.ForeignKeyConstraint(
            ["consultation"], ["consultation.id"], name=op.f("fk_consultation_comment_consultation")
        ),
        sa.ForeignKeyConstraint(
            ["submission"], ["submission.id"], name=op.f("fk_consultation_comment_submission")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_consultation_comment")),
        sa.UniqueConstraint("submission", name=op.f("uq_consultation_comment_submission")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_consultation_comment_answer"), "consultation_comment", ["answer"], unique=False
    )
    op.create_index(
        op.f("ix_consultation_comment_consultation"),
        "consultation_comment",
        ["consultation"],
        unique=False,
    )
    op.create_index(
        op.f("ix_consultation_comment_state"), "consultation_comment", ["state"], unique=False
    )
