"""Reach bodies."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]


def upgrade() -> None:
    _migrate_petition_reminder()
    _migrate_petition_reminder_days()
    _migrate_petition_link()
    _migrate_petition_declined()
    _migrate_petition_link_key()
    _migrate_petition_mail()


def _migrate_petition_reminder() -> None:
    op.create_table(
        "petition_reminder",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("step", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_reminder")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_petition_reminder_petition"), "petition_reminder", ["petition"], unique=False
    )


def _migrate_petition_reminder_days() -> None:
    op.create_table(
        "petition_reminder_days",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("before", sa.Text(), nullable=False),
        sa.Column("after", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_reminder_days")),
        sqlite_autoincrement=True,
    )


def _migrate_petition_link() -> None:
    op.create_table(
        "petition_link",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("revoked_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_petition_link_paper")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_link")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_petition_link_paper"), "petition_link", ["paper"], unique=False)


def _migrate_petition_declined() -> None:
    op.create_table(
        "petition_declined",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["petition"], ["petition.id"], name=op.f("fk_petition_declined_petition")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_declined")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_petition_declined_petition"), "petition_declined", ["petition"], unique=False
    )


def _migrate_petition_link_key() -> None:
    op.create_table(
        "petition_link_key",
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("expires_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["petition_link.id"], name=op.f("fk_petition_link_key_link")
        ),
        sa.PrimaryKeyConstraint("digest", name=op.f("pk_petition_link_key")),
    )
    op.create_index(op.f("ix_petition_link_key_link"), "petition_link_key", ["link"], unique=False)


def _migrate_petition_mail() -> None:
    op.create_table(
        "petition_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["link"], ["petition_link.id"], name=op.f("fk_petition_mail_link")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_petition_mail_link"), "petition_mail", ["link"], unique=False)
    op.create_index(op.f("ix_petition_mail_next_at"), "petition_mail", ["next_at"], unique=False)
