"""Add invitations."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_meeting_announcement()
    _migrate_meeting_invitation()
    _migrate_meeting_invitation_key()
    _migrate_meeting_invitation_mail()


def _migrate_meeting_announcement() -> None:
    op.create_table(
        "meeting_announcement",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("sequence", sa.Integer(), nullable=False),
        sa.Column("changed_at", sa.BigInteger(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("starts", sa.Text(), nullable=False),
        sa.Column("ends", sa.Text(), nullable=False),
        sa.Column("venue", sa.Text(), nullable=False),
        sa.Column("online", sa.Boolean(), nullable=False),
        sa.Column("cancelled", sa.Boolean(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("series", sa.Integer(), nullable=True),
        sa.Column("repeat", sa.Text(), nullable=False),
        sa.Column("holidays", sa.Text(), nullable=False),
        sa.Column("usual_day", sa.Date(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_meeting_announcement")),
        sa.UniqueConstraint("session", name=op.f("uq_meeting_announcement_session")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_meeting_announcement_series"), "meeting_announcement", ["series"], unique=False
    )
    op.create_index(
        op.f("ix_meeting_announcement_starts"), "meeting_announcement", ["starts"], unique=False
    )


def _migrate_meeting_invitation() -> None:
    op.create_table(
        "meeting_invitation",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("by_link", sa.Boolean(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("withdrawn", sa.Boolean(), nullable=False),
        sa.Column("reply", sa.Text(), nullable=False),
        sa.Column("note", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["session"],
            ["meeting_announcement.session"],
            name=op.f("fk_meeting_invitation_session"),
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_meeting_invitation")),
        sa.UniqueConstraint("session", "person", name=op.f("uq_meeting_invitation_session_person")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_meeting_invitation_person"), "meeting_invitation", ["person"], unique=False
    )


def _migrate_meeting_invitation_key() -> None:
    op.create_table(
        "meeting_invitation_key",
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("expires_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["meeting_invitation.id"], name=op.f("fk_meeting_invitation_key_link")
        ),
        sa.PrimaryKeyConstraint("digest", name=op.f("pk_meeting_invitation_key")),
    )
    op.create_index(
        op.f("ix_meeting_invitation_key_link"), "meeting_invitation_key", ["link"], unique=False
    )


def _migrate_meeting_invitation_mail() -> None:
    op.create_table(
        "meeting_invitation_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["meeting_invitation.id"], name=op.f("fk_meeting_invitation_mail_link")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_meeting_invitation_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_meeting_invitation_mail_link"), "meeting_invitation_mail", ["link"], unique=False
    )
    op.create_index(
        op.f("ix_meeting_invitation_mail_next_at"),
        "meeting_invitation_mail",
        ["next_at"],
        unique=False,
    )
