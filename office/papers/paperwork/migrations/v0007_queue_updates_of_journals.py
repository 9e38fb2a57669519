"""Queue the issued papers whose requests a meeting's journal has yet to take."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "paperwork_journal_update",
        sa.Column("paper", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("refusal", sa.Text(), nullable=False, server_default=""),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_paperwork_journal_update_paper")
        ),
        sa.PrimaryKeyConstraint("paper", name=op.f("pk_paperwork_journal_update")),
    )
