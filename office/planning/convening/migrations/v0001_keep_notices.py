"""Keep notices."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_convening_notice()
    _migrate_convening_reply()
    _migrate_convening_issue()
    _migrate_convening_setting()


def _migrate_convening_notice() -> None:
    op.create_table(
        "convening_notice",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("number", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.Column("place", sa.Text(), nullable=False),
        sa.Column("signer_post", sa.Text(), nullable=False),
        sa.Column("signer", sa.Text(), nullable=False),
        sa.Column("answer_by", sa.Date(), nullable=True),
        sa.Column("note", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_convening_notice")),
        sa.UniqueConstraint("session", name=op.f("uq_convening_notice_session")),
        sqlite_autoincrement=True,
    )


def _migrate_convening_reply() -> None:
    op.create_table(
        "convening_reply",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("attends", sa.Boolean(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("recorded_by", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_convening_reply")),
        sa.UniqueConstraint("session", "person", name=op.f("uq_convening_reply_session_person")),
        sqlite_autoincrement=True,
    )


def _migrate_convening_issue() -> None:
    op.create_table(
        "convening_issue",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("uid", sa.Text(), nullable=False),
        sa.Column("sequence", sa.Integer(), nullable=False),
        sa.Column("sent_at", sa.BigInteger(), nullable=False),
        sa.Column("last_day", sa.Date(), nullable=False),
        sa.Column("summons", sa.JSON(), nullable=False),
        sa.Column("cancelled", sa.JSON(), nullable=False),
        sa.Column("roster", sa.JSON(), nullable=False),
        sa.Column("template", sa.Text(), nullable=True),
        sa.ForeignKeyConstraint(
            ["template"], ["file.digest"], name=op.f("fk_convening_issue_template")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_convening_issue")),
        sa.UniqueConstraint("session", name=op.f("uq_convening_issue_session")),
        sqlite_autoincrement=True,
    )


def _migrate_convening_setting() -> None:
    op.create_table(
        "convening_setting",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("notice_days", sa.Integer(), nullable=False),
        sa.Column("answer_days", sa.Integer(), nullable=False),
        sa.Column("document_days", sa.Integer(), nullable=False),
        sa.Column("reminder_days", sa.JSON(), nullable=False),
        sa.Column("template", sa.Text(), nullable=True),
        sa.Column("template_name", sa.Text(), nullable=False),
        sa.Column("excerpt", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(
            ["template"], ["file.digest"], name=op.f("fk_convening_setting_template")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_convening_setting")),
        sqlite_autoincrement=True,
    )
