"""Note closed business."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_document_closed_audience()
    _migrate_document_closed_head()
    _migrate_document_closed_item()


def _migrate_document_closed_audience() -> None:
    op.create_table(
        "document_closed_audience",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("audience", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("session", "person", name=op.f("pk_document_closed_audience")),
    )


def _migrate_document_closed_head() -> None:
    op.create_table(
        "document_closed_head",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("session", name=op.f("pk_document_closed_head")),
    )


def _migrate_document_closed_item() -> None:
    op.create_table(
        "document_closed_item",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("audience", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("since", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("until", sa.BigInteger(), nullable=True),
        sa.PrimaryKeyConstraint(
            "session", "item", "audience", "since", name=op.f("pk_document_closed_item")
        ),
    )
