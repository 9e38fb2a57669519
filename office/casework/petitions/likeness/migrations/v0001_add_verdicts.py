"""Add verdicts."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]


def upgrade() -> None:
    _migrate_petition_compared()
    _migrate_petition_pair()
    _migrate_petition_verdict()


def _migrate_petition_compared() -> None:
    op.create_table(
        "petition_compared",
        sa.Column("petition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("place", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("petition", name=op.f("pk_petition_compared")),
    )


def _migrate_petition_pair() -> None:
    op.create_table(
        "petition_pair",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("other", sa.Integer(), nullable=False),
        sa.Column("score", sa.Float(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_pair")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_petition_pair_other"), "petition_pair", ["other"], unique=False)
    op.create_index(op.f("ix_petition_pair_petition"), "petition_pair", ["petition"], unique=False)


def _migrate_petition_verdict() -> None:
    op.create_table(
        "petition_verdict",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("other", sa.Integer(), nullable=False),
        sa.Column("verdict", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["other"], ["petition.id"], name=op.f("fk_petition_verdict_other")),
        sa.ForeignKeyConstraint(
            ["petition"], ["petition.id"], name=op.f("fk_petition_verdict_petition")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_verdict")),
        sa.UniqueConstraint("petition", "other", name=op.f("uq_petition_verdict_petition_other")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_petition_verdict_other"), "petition_verdict", ["other"], unique=False)
