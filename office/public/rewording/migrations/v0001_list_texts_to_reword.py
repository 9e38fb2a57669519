"""List texts to reword."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_rewording_entry()
    _migrate_rewording_search()


def _migrate_rewording_entry() -> None:
    op.create_table(
        "rewording_entry",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("source", sa.Text(), nullable=False),
        sa.Column("field", sa.Text(), nullable=False),
        sa.Column("row_id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Text(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("owner_workspace", sa.Text(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("submission", sa.Integer(), nullable=True),
        sa.Column("writer", sa.Integer(), nullable=True),
        sa.Column("withheld", sa.LargeBinary(), nullable=True),
        sa.Column("fingerprint", sa.Text(), nullable=False),
        sa.Column("settled", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_rewording_entry")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_rewording_entry_writer"), "rewording_entry", ["writer"], unique=False)


def _migrate_rewording_search() -> None:
    op.create_table(
        "rewording_search",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_rewording_search")),
    )
