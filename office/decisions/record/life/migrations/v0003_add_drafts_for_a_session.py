"""Add drafts for a session."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "session_draft",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("proposal", sa.Integer(), nullable=True),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("submitter", sa.Text(), nullable=False),
        sa.Column("committee", sa.Text(), nullable=False),
        sa.Column("registered_on", sa.Date(), nullable=True),
        sa.Column("registered_by", sa.Text(), nullable=False),
        sa.Column("approved", sa.Boolean(), nullable=False),
        sa.Column("decided_on", sa.Date(), nullable=True),
        sa.Column("decided_by", sa.Text(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("notice", sa.Integer(), nullable=True),
        sa.Column("assigned_by", sa.Text(), nullable=False),
        sa.Column("to_ask", sa.Boolean(), nullable=False),
        sa.Column("postponed_on", sa.Date(), nullable=True),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("former_session", sa.Integer(), nullable=True),
        sa.Column("former_item", sa.Text(), nullable=False),
        sa.Column("seen_reports", sa.JSON(), nullable=False),
        sa.Column("seen_versions", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(
            ["proposal"], ["resolution_entered.id"], name=op.f("fk_session_draft_proposal")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_session_draft")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_session_draft_proposal"), "session_draft", ["proposal"], unique=False)
    op.create_index(op.f("ix_session_draft_session"), "session_draft", ["session"], unique=False)
