"""Add inbox and outbox."""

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
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("raw", sa.Text(), nullable=True),
        sa.Column("arrived_at", sa.BigInteger(), nullable=False),
        sa.Column("times", sa.Integer(), nullable=False),
        sa.Column("readings", sa.Integer(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("fault", sa.JSON(none_as_null=True), nullable=True),
        sa.Column("sender", sa.Text(), nullable=False),
        sa.Column("sender_name", sa.Text(), nullable=False),
        sa.Column("document", sa.Text(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("content", sa.Text(), nullable=False),
        sa.Column("own_id", sa.Text(), nullable=False),
        sa.Column("addressee", sa.Text(), nullable=False),
        sa.Column("fingerprint", sa.Text(), nullable=False),
        sa.Column("posted", sa.Text(), nullable=False),
        sa.Column("issued", sa.Date(), nullable=True),
        sa.Column("due", sa.Date(), nullable=True),
        sa.Column("priority", sa.Integer(), nullable=False),
        sa.Column("answers", sa.Integer(), nullable=True),
        sa.Column("replaces", sa.JSON(), nullable=False),
        sa.Column("updates", sa.Text(), nullable=False),
        sa.Column("told", sa.Text(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("decided_by", sa.Text(), nullable=False),
        sa.Column("recall", sa.Text(), nullable=False),
        sa.Column("recall_reason", sa.Text(), nullable=False),
        sa.Column("incoming", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(
            ["answers"], ["outgoing_paper.id"], name=op.f("fk_exchange_inbox_answers")
        ),
        sa.ForeignKeyConstraint(
            ["incoming"], ["incoming_paper.id"], name=op.f("fk_exchange_inbox_incoming")
        ),
        sa.ForeignKeyConstraint(["raw"], ["file.digest"], name=op.f("fk_exchange_inbox_raw")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_inbox")),
        sa.UniqueConstraint("digest", name=op.f("uq_exchange_inbox_digest")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_exchange_inbox_document_sender"),
        "exchange_inbox",
        ["document", "sender"],
        unique=False,
    )
    op.create_index(
        op.f("ix_exchange_inbox_incoming"), "exchange_inbox", ["incoming"], unique=False
    )
    op.create_index(op.f("ix_exchange_inbox_raw"), "exchange_inbox", ["raw"], unique=False)
    op.create_index(op.f("ix_exchange_inbox_recall"), "exchange_inbox", ["recall"], unique=False)
    op.create_index(op.f("ix_exchange_inbox_state"), "exchange_inbox", ["state"], unique=False)


def _migrate_exchange_enclosure() -> None:
    op.create_table(
        "exchange_enclosure",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("package", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.Column("report", sa.JSON(none_as_null=True), nullable=True),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_exchange_enclosure_file")),
        sa.ForeignKeyConstraint(
            ["package"], ["exchange_inbox.id"], name=op.f("fk_exchange_enclosure_package")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_enclosure")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_exchange_enclosure_file"), "exchange_enclosure", ["file"], unique=False
    )
    op.create_index(
        op.f("ix_exchange_enclosure_package"), "exchange_enclosure", ["package"], unique=False
    )


def _migrate_exchange_outbox() -> None:
    op.create_table(
        "exchange_outbox",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("envelope", sa.Text(), nullable=False),
        sa.Column("receipt", sa.Text(), nullable=False),
        sa.Column("files", sa.JSON(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=True),
        sa.Column("about", sa.Integer(), nullable=True),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("queued_at", sa.BigInteger(), nullable=False),
        sa.Column("tried", sa.Boolean(), nullable=False),
        sa.Column("ended_at", sa.BigInteger(), nullable=True),
        sa.Column("fault", sa.JSON(none_as_null=True), nullable=True),
        sa.ForeignKeyConstraint(
            ["about"], ["exchange_inbox.id"], name=op.f("fk_exchange_outbox_about")
        ),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_exchange_outbox_paper")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_outbox")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_exchange_outbox_about"), "exchange_outbox", ["about"], unique=False)
    op.create_index(
        op.f("ix_exchange_outbox_ended_at"), "exchange_outbox", ["ended_at"], unique=False
    )
    op.create_index(op.f("ix_exchange_outbox_paper"), "exchange_outbox", ["paper"], unique=False)


def _migrate_exchange_copy() -> None:
    op.create_table(
        "exchange_copy",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=False),
        sa.Column("package", sa.Integer(), nullable=False),
        sa.Column("lines", sa.JSON(), nullable=False),
        sa.Column("organ", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("document", sa.Text(), nullable=False),
        sa.Column("status", sa.Text(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("recall", sa.Text(), nullable=False),
        sa.Column("recall_reason", sa.Text(), nullable=False),
        sa.Column("refused_at", sa.Text(), nullable=False),
        sa.Column("heard_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(
            ["package"], ["exchange_outbox.id"], name=op.f("fk_exchange_copy_package")
        ),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_exchange_copy_paper")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_copy")),
        sa.UniqueConstraint("paper", "organ", name=op.f("uq_exchange_copy_paper_organ")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_exchange_copy_document"), "exchange_copy", ["document"], unique=False)
    op.create_index(op.f("ix_exchange_copy_package"), "exchange_copy", ["package"], unique=False)
