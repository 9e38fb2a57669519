"""Keep the register."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_outgoing_code()
    _migrate_outgoing_start()
    _migrate_outgoing_delivery()
    _migrate_outgoing_paper()


def _migrate_outgoing_code() -> None:
    op.create_table(
        "outgoing_code",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_outgoing_code")),
    )


def _migrate_outgoing_start() -> None:
    op.create_table(
        "outgoing_start",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("series", sa.Text(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("last", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_outgoing_start")),
        sa.UniqueConstraint("series", "year", name=op.f("uq_outgoing_start_series_year")),
        sqlite_autoincrement=True,
    )


def _migrate_outgoing_delivery() -> None:
    op.create_table(
        "outgoing_delivery",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("outgoing", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("sent_on", sa.Date(), nullable=True),
        sa.Column("answered_on", sa.Date(), nullable=True),
        sa.Column("remark", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["outgoing"], ["outgoing_paper.id"], name=op.f("fk_outgoing_delivery_outgoing")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_outgoing_delivery")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_outgoing_delivery_outgoing"), "outgoing_delivery", ["outgoing"], unique=False
    )
    op.create_index(
        op.f("ix_outgoing_delivery_state"), "outgoing_delivery", ["state"], unique=False
    )


def _migrate_outgoing_paper() -> None:
    op.add_column(
        "outgoing_paper", sa.Column("by_hand", sa.Boolean(), server_default="0", nullable=False)
    )
    op.add_column("outgoing_paper", sa.Column("kind", sa.Text(), server_default="", nullable=False))
    op.add_column(
        "outgoing_paper", sa.Column("signer", sa.Text(), server_default="", nullable=False)
    )
    op.add_column(
        "outgoing_paper", sa.Column("drafter", sa.Text(), server_default="", nullable=False)
    )
    op.add_column(
        "outgoing_paper", sa.Column("kept_by", sa.Text(), server_default="", nullable=False)
    )
    op.add_column("outgoing_paper", sa.Column("copies", sa.Integer(), nullable=True))
    op.add_column("outgoing_paper", sa.Column("note", sa.Text(), server_default="", nullable=False))
    op.add_column(
        "outgoing_paper", sa.Column("words", sa.Text(), server_default="", nullable=False)
    )
