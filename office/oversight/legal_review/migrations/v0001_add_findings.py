"""Add findings."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_legal_check()
    _migrate_legal_finding()


def _migrate_legal_check() -> None:
    op.create_table(
        "legal_check",
        sa.Column("act", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("warnings", sa.Integer(), nullable=True),
        sa.Column("library_version", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("act", name=op.f("pk_legal_check")),
    )


def _migrate_legal_finding() -> None:
    op.create_table(
        "legal_finding",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("act", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("reviewer", sa.Text(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("verdict", sa.Text(), nullable=False),
        sa.Column("passage", sa.Text(), nullable=False),
        sa.Column("grounds", sa.Text(), nullable=False),
        sa.Column("request", sa.Text(), nullable=False),
        sa.Column("closed", sa.Text(), server_default="", nullable=False),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("item", sa.Text(), server_default="", nullable=False),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_legal_finding_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_legal_finding")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_legal_finding_act"), "legal_finding", ["act"], unique=False)
