"""Keep the words of papers."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "paperwork_text",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), server_default="", nullable=False),
        sa.Column("proposed", sa.Text(), server_default="", nullable=False),
        sa.Column("submitted_facts", sa.Text(), server_default="", nullable=False),
        sa.Column("submitted_text", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_paperwork_text")),
        sa.UniqueConstraint("subject", name=op.f("uq_paperwork_text_subject")),
        sqlite_autoincrement=True,
    )
