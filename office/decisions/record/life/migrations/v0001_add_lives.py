"""Add lives."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_resolution_entered()
    _migrate_resolution_link()
    _migrate_resolution_stage()


def _migrate_resolution_entered() -> None:
    op.create_table(
        "resolution_entered",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_entered")),
        sqlite_autoincrement=True,
    )


def _migrate_resolution_link() -> None:
    op.create_table(
        "resolution_link",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("resolution", sa.Text(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_link")),
        sa.UniqueConstraint(
            "resolution",
            "notation",
            "year",
            "kind",
            name=op.f("uq_resolution_link_resolution_notation_year_kind"),
        ),
        sqlite_autoincrement=True,
    )


def _migrate_resolution_stage() -> None:
    op.create_table(
        "resolution_stage",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("resolution", sa.Text(), nullable=False),
        sa.Column("stage", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("paper", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_stage")),
        sa.UniqueConstraint(
            "resolution", "stage", name=op.f("uq_resolution_stage_resolution_stage")
        ),
        sqlite_autoincrement=True,
    )
