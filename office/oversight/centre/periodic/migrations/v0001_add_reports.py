"""Add reports."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_centre_plan()
    _migrate_centre_report()
    _migrate_centre_mail()


def _migrate_centre_plan() -> None:
    op.create_table(
        "centre_plan",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("month", sa.Integer(), nullable=True),
        sa.Column("quarter", sa.Integer(), nullable=True),
        sa.Column("year", sa.Integer(), nullable=True),
        sa.Column("addresses", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("council", sa.Text(), nullable=False),
        sa.Column("mark", sa.Text(), nullable=False),
        sa.Column("since", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_centre_plan")),
        sqlite_autoincrement=True,
    )


def _migrate_centre_report() -> None:
    op.create_table(
        "centre_report",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("period", sa.Text(), nullable=False),
        sa.Column("scope", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("frozen", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_centre_report")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_centre_report_period"), "centre_report", ["period"], unique=False)


def _migrate_centre_mail() -> None:
    op.create_table(
        "centre_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("report", sa.Integer(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(
            ["report"], ["centre_report.id"], name=op.f("fk_centre_mail_report")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_centre_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_centre_mail_report"), "centre_mail", ["report"], unique=False)
