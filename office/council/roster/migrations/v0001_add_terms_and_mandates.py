"""Add terms and mandates."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_roster_term()
    _migrate_roster_mandate()
    _migrate_roster_detail()


def _migrate_roster_term() -> None:
    op.create_table(
        "roster_term",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("years", sa.Text(), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("last_day", sa.Date(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_roster_term")),
        sqlite_autoincrement=True,
    )


def _migrate_roster_mandate() -> None:
    op.create_table(
        "roster_mandate",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("term", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("sex", sa.Text(), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("last_day", sa.Date(), nullable=True),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["term"], ["roster_term.id"], name=op.f("fk_roster_mandate_term")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_roster_mandate")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_roster_mandate_person"), "roster_mandate", ["person"], unique=False)
    op.create_index(op.f("ix_roster_mandate_term"), "roster_mandate", ["term"], unique=False)


def _migrate_roster_detail() -> None:
    op.create_table(
        "roster_detail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("mandate", sa.Integer(), nullable=False),
        sa.Column("field", sa.Text(), nullable=False),
        sa.Column("value", sa.Text(), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.ForeignKeyConstraint(
            ["mandate"], ["roster_mandate.id"], name=op.f("fk_roster_detail_mandate")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_roster_detail")),
        sa.UniqueConstraint(
            "mandate", "field", "first_day", name=op.f("uq_roster_detail_mandate_field_first_day")
        ),
        sqlite_autoincrement=True,
    )
