"""Note annulled votes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "edition_annulled_vote",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("vote", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_edition_annulled_vote")),
        sa.UniqueConstraint("session", "vote", name=op.f("uq_edition_annulled_vote_session_vote")),
        sqlite_autoincrement=True,
    )
