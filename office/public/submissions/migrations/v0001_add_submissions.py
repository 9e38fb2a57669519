"""Add submissions."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_submission()
    _migrate_submission_file()
    _migrate_submission_mail()
    _migrate_erasure_request()


def _migrate_submission() -> None:
    op.create_table(
        "submission",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("track", sa.Text(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("content", sa.LargeBinary(), nullable=True),
        sa.Column("language", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("closed_at", sa.BigInteger(), nullable=True),
        sa.Column("erased_at", sa.BigInteger(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_submission")),
        sa.UniqueConstraint("key", name=op.f("uq_submission_key")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_submission_closed_at"), "submission", ["closed_at"], unique=False)
    op.create_index(op.f("ix_submission_track"), "submission", ["track"], unique=False)


def _migrate_submission_file() -> None:
    op.create_table(
        "submission_file",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("submission", sa.Integer(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.Column("type", sa.Text(), nullable=False),
        sa.Column("size", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_submission_file_file")),
        sa.ForeignKeyConstraint(
            ["submission"], ["submission.id"], name=op.f("fk_submission_file_submission")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_submission_file")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_submission_file_file"), "submission_file", ["file"], unique=False)
    op.create_index(
        op.f("ix_submission_file_submission"), "submission_file", ["submission"], unique=False
    )


def _migrate_submission_mail() -> None:
    op.create_table(
        "submission_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["link"], ["submission.id"], name=op.f("fk_submission_mail_link")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_submission_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_submission_mail_link"), "submission_mail", ["link"], unique=False)
    op.create_index(
        op.f("ix_submission_mail_next_at"), "submission_mail", ["next_at"], unique=False
    )


def _migrate_erasure_request() -> None:
    op.create_table(
        "erasure_request",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("asked_on", sa.Date(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("in_person", sa.Boolean(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("decided_on", sa.Date(), nullable=True),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("kept", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_erasure_request")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_erasure_request_state"), "erasure_request", ["state"], unique=False)
    op.create_index(
        op.f("ix_erasure_request_subject"), "erasure_request", ["subject"], unique=False
    )
