"""Add the supervision year."""

import sqlalchemy as sa
from alembic import op

depends_on = ["supervision/0001_add_supervisions"]
PARENT = "supervision"


def upgrade() -> None:
    _migrate_supervision_decision()
    _migrate_supervision_proposal()


def _migrate_supervision_decision() -> None:
    op.create_table(
        "supervision_decision",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("programme", sa.Text(), nullable=False),
        sa.Column("round", sa.Integer(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.Column("outgoing", sa.Integer(), nullable=True),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("item", sa.Text(), nullable=True),
        sa.Column("filed", sa.Text(), nullable=True),
        sa.ForeignKeyConstraint(
            ["outgoing"], ["outgoing_paper.id"], name=op.f("fk_supervision_decision_outgoing")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_supervision_decision")),
        sa.UniqueConstraint(
            "year", "programme", "round", name=op.f("uq_supervision_decision_year_programme_round")
        ),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_supervision_decision_outgoing"), "supervision_decision", ["outgoing"], unique=False
    )


def _migrate_supervision_proposal() -> None:
    op.create_table(
        "supervision_proposal",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("programme", sa.Text(), nullable=False),
        sa.Column("action", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("proposer", sa.Text(), nullable=False),
        sa.Column("round", sa.Integer(), nullable=True),
        sa.Column("target", sa.Integer(), nullable=True),
        sa.Column("received_on", sa.Date(), nullable=False),
        sa.Column("activity", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("scope", sa.Text(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("bodies", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("overseer", sa.Text(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("last_day", sa.Date(), nullable=False),
        sa.Column("remark", sa.Text(), nullable=False),
        sa.Column("supervision", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(
            ["supervision"], [f"{PARENT}.id"], name=op.f("fk_supervision_proposal_supervision")
        ),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_supervision_proposal_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_supervision_proposal")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_supervision_proposal_year"), "supervision_proposal", ["year"], unique=False
    )
