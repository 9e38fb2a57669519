"""Note corrections and changes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "edition_change_count",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("changes", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_edition_change_count")),
    )
    op.create_table(
        "edition_corrected_promise",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("promise", sa.Text(), nullable=False),
        sa.Column("wording", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("session", "promise", name=op.f("pk_edition_corrected_promise")),
    )
    op.create_table(
        "edition_withdrawn_question",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("question", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("session", "question", name=op.f("pk_edition_withdrawn_question")),
    )
