"""Add subscriptions."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_subscriber()
    _migrate_subscription_event()
    _migrate_subscription()
    _migrate_subscription_digest()


def _migrate_subscriber() -> None:
    op.create_table(
        "subscriber",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("channel", sa.Text(), nullable=False),
        sa.Column("address", sa.LargeBinary(), nullable=False),
        sa.Column("address_hash", sa.LargeBinary(), nullable=False),
        sa.Column("mailbox_hash", sa.LargeBinary(), nullable=False),
        sa.Column("language", sa.Text(), nullable=False),
        sa.Column("invitations", sa.Integer(), nullable=False),
        sa.Column("invited_at", sa.BigInteger(), nullable=False),
        sa.Column("invite_at", sa.BigInteger(), nullable=True),
        sa.Column("last_event", sa.Integer(), nullable=False),
        sa.Column("checked_on", sa.Date(), nullable=True),
        sa.Column("sent_on", sa.Date(), nullable=True),
        sa.Column("failures", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_subscriber")),
        sa.UniqueConstraint("address_hash", name=op.f("uq_subscriber_address_hash")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_subscriber_invite_at"), "subscriber", ["invite_at"], unique=False)
    op.create_index(
        op.f("ix_subscriber_mailbox_hash"), "subscriber", ["mailbox_hash"], unique=False
    )


def _migrate_subscription_event() -> None:
    op.create_table(
        "subscription_event",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_subscription_event")),
        sa.UniqueConstraint("key", name=op.f("uq_subscription_event_key")),
        sqlite_autoincrement=True,
    )


def _migrate_subscription() -> None:
    op.create_table(
        "subscription",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subscriber", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("key", sa.LargeBinary(), nullable=False),
        sa.Column("request_hash", sa.LargeBinary(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("since", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(
            ["subscriber"], ["subscriber.id"], name=op.f("fk_subscription_subscriber")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_subscription")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_subscription_request_hash"), "subscription", ["request_hash"], unique=False
    )
    op.create_index(op.f("ix_subscription_since"), "subscription", ["since"], unique=False)
    op.create_index(
        op.f("ix_subscription_subscriber"), "subscription", ["subscriber"], unique=False
    )


def _migrate_subscription_digest() -> None:
    op.create_table(
        "subscription_digest",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subscriber", sa.Integer(), nullable=False),
        sa.Column("first_event", sa.Integer(), nullable=False),
        sa.Column("last_event", sa.Integer(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(
            ["subscriber"], ["subscriber.id"], name=op.f("fk_subscription_digest_subscriber")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_subscription_digest")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_subscription_digest_next_at"), "subscription_digest", ["next_at"], unique=False
    )
    op.create_index(
        op.f("ix_subscription_digest_state"), "subscription_digest", ["state"], unique=False
    )
    op.create_index(
        op.f("ix_subscription_digest_subscriber"),
        "subscription_digest",
        ["subscriber"],
        unique=False,
    )
