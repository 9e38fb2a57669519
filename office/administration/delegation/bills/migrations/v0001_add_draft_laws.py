"""Add draft laws."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_bill()
    _migrate_bill_comment()


def _migrate_bill() -> None:
    op.create_table(
        "bill",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("addressee", sa.Text(), nullable=False),
        sa.Column("basis", sa.Text(), nullable=False),
        sa.Column("summary", sa.Text(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("title_order", sa.Text(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("identity", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_bill")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_bill_identity"), "bill", ["identity"], unique=False)


def _migrate_bill_comment() -> None:
    op.create_table(
        "bill_comment",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("bill", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("author", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("article", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(["bill"], ["bill.id"], name=op.f("fk_bill_comment_bill")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_bill_comment")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_bill_comment_bill"), "bill_comment", ["bill"], unique=False)
