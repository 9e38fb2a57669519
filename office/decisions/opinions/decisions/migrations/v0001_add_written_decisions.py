"""Add written decisions."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_written_decision()
    _migrate_written_ballot()


def _migrate_written_decision() -> None:
    op.create_table(
        "written_decision",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("body", sa.JSON(), nullable=False),
        sa.Column("question", sa.Text(), nullable=False),
        sa.Column("about", sa.Text(), nullable=False),
        sa.Column("wording", sa.Text(), nullable=False),
        sa.Column("deadline", sa.BigInteger(), nullable=False),
        sa.Column("roster", sa.JSON(), nullable=False),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("declared_at", sa.BigInteger(), nullable=True),
        sa.Column("result", sa.JSON(none_as_null=True), nullable=True),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("annulled_at", sa.BigInteger(), nullable=True),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_written_decision")),
        sqlite_autoincrement=True,
    )


def _migrate_written_ballot() -> None:
    op.create_table(
        "written_ballot",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("decision", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("choice", sa.Text(), nullable=True),
        sa.Column("remark", sa.Text(), nullable=False),
        sa.Column("entered_by", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["decision"], ["written_decision.id"], name=op.f("fk_written_ballot_decision")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_written_ballot")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_written_ballot_decision"), "written_ballot", ["decision"], unique=False
    )
