"""Plan the questioning."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_questioning_filing()
    _migrate_questioning_plan()
    _migrate_questioning_proposal()


def _migrate_questioning_filing() -> None:
    op.create_table(
        "questioning_filing",
        sa.Column("rendition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("fingerprint", sa.Text(), nullable=False),
        sa.Column("quoted", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("rendition", name=op.f("pk_questioning_filing")),
    )


def _migrate_questioning_plan() -> None:
    op.create_table(
        "questioning_plan",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("proposal_form", sa.Integer(), nullable=True),
        sa.Column("choice_form", sa.Integer(), nullable=True),
        sa.Column("applied_form", sa.Integer(), nullable=True),
        sa.Column("dossiers", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_questioning_plan")),
    )


def _migrate_questioning_proposal() -> None:
    op.create_table(
        "questioning_proposal",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("author", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_questioning_proposal")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_questioning_proposal_session"), "questioning_proposal", ["session"], unique=False
    )
