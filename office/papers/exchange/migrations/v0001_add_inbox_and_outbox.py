"""Add inbox and outbox."""

from typing import Any

import sqlalchemy as sa
from alembic import op

depends_on = ["incoming/0001_add_incoming_papers", "outgoing/0002_keep_the_register"]


def upgrade() -> None:
    _migrate_exchange_link()
    _migrate_exchange_inbox()
    _migrate_exchange_enclosure()
    _migrate_exchange_outbox()
    _migrate_exchange_copy()


def _migrate_exchange_link() -> None:
    op.create_table(
        "exchange_link",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("polled_at", sa.BigInteger(), nullable=True),
        sa.Column("reached_at", sa.BigInteger(), nullable=True),
        sa.Column("away_since", sa.BigInteger(), nullable=True),
        sa.Column("fault", sa.JSON(none_as_null=True), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_link")),
    )


def _migrate_exchange_inbox() -> None:
    op.create_table(
        "exchange_inbox",
        *_inbox_columns(),
        _key("answers", "outgoing_paper.id", "fk_exchange_inbox_answers"),
        _key("incoming", "incoming_paper.id", "fk_exchange_inbox_incoming"),
        _key("raw", "file.digest", "fk_exchange_inbox_raw"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_inbox")),
        sa.UniqueConstraint("digest", name=op.f("uq_exchange_inbox_digest")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_exchange_inbox_document_sender", "exchange_inbox", ["document", "sender"])
    op.create_index("ix_exchange_inbox_incoming", "exchange_inbox", ["incoming"])
    op.create_index("ix_exchange_inbox_raw", "exchange_inbox", ["raw"])
    op.create_index("ix_exchange_inbox_recall", "exchange_inbox", ["recall"])
    op.create_index("ix_exchange_inbox_state", "exchange_inbox", ["state"])


def _migrate_exchange_enclosure() -> None:
    op.create_table(
        "exchange_enclosure",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("package", sa.Integer(), nullable=False),
        *_texts("name", "file"),
        sa.Column("report", sa.JSON(none_as_null=True), nullable=True),
        _key("file", "file.digest", "fk_exchange_enclosure_file"),
        _key("package", "exchange_inbox.id", "fk_exchange_enclosure_package"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_enclosure")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_exchange_enclosure_file", "exchange_enclosure", ["file"])
    op.create_index("ix_exchange_enclosure_package", "exchange_enclosure", ["package"])


def _migrate_exchange_outbox() -> None:
    op.create_table(
        "exchange_outbox",
        sa.Column("id", sa.Integer(), nullable=False),
        *_texts("code", "envelope", "receipt"),
        sa.Column("files", sa.JSON(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=True),
        sa.Column("about", sa.Integer(), nullable=True),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("queued_at", sa.BigInteger(), nullable=False),
        sa.Column("tried", sa.Boolean(), nullable=False),
        sa.Column("ended_at", sa.BigInteger(), nullable=True),
        sa.Column("fault", sa.JSON(none_as_null=True), nullable=True),
        _key("about", "exchange_inbox.id", "fk_exchange_outbox_about"),
        _key("paper", "outgoing_paper.id", "fk_exchange_outbox_paper"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_outbox")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_exchange_outbox_about", "exchange_outbox", ["about"])
    op.create_index("ix_exchange_outbox_ended_at", "exchange_outbox", ["ended_at"])
    op.create_index("ix_exchange_outbox_paper", "exchange_outbox", ["paper"])


def _migrate_exchange_copy() -> None:
    op.create_table(
        "exchange_copy",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=False),
        sa.Column("package", sa.Integer(), nullable=False),
        sa.Column("lines", sa.JSON(), nullable=False),
        *_texts("organ", "name", "document", "status", "reason", "recall"),
        *_texts("recall_reason", "refused_at"),
        sa.Column("heard_at", sa.BigInteger(), nullable=True),
        _key("package", "exchange_outbox.id", "fk_exchange_copy_package"),
        _key("paper", "outgoing_paper.id", "fk_exchange_copy_paper"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_copy")),
        sa.UniqueConstraint("paper", "organ", name=op.f("uq_exchange_copy_paper_organ")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_exchange_copy_document", "exchange_copy", ["document"])
    op.create_index("ix_exchange_copy_package", "exchange_copy", ["package"])


def _inbox_columns() -> list[sa.Column[Any]]:
    return [
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("raw", sa.Text(), nullable=True),
        sa.Column("arrived_at", sa.BigInteger(), nullable=False),
        sa.Column("times", sa.Integer(), nullable=False),
        sa.Column("readings", sa.Integer(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("fault", sa.JSON(none_as_null=True), nullable=True),
        *_texts("sender", "sender_name", "document", "code", "kind", "subject"),
        *_texts("content", "own_id", "addressee", "fingerprint", "posted"),
        sa.Column("issued", sa.Date(), nullable=True),
        sa.Column("due", sa.Date(), nullable=True),
        sa.Column("priority", sa.Integer(), nullable=False),
        sa.Column("answers", sa.Integer(), nullable=True),
        sa.Column("replaces", sa.JSON(), nullable=False),
        *_texts("updates", "told", "reason", "decided_by", "recall", "recall_reason"),
        sa.Column("incoming", sa.Integer(), nullable=True),
    ]


def _texts(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.Text(), nullable=False) for name in names]


def _key(column: str, target: str, name: str) -> sa.ForeignKeyConstraint:
    return sa.ForeignKeyConstraint([column], [target], name=op.f(name))
