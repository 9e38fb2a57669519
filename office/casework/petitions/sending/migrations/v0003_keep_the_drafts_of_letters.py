"""Keep the drafts of letters."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "petition_letter",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("workspace", sa.Text(), server_default="council", nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("central", sa.Boolean(), nullable=False),
        sa.Column("petitions", sa.JSON(), nullable=False),
        sa.Column("address", sa.Text(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_letter")),
    )
    op.create_index(op.f("ix_petition_letter_body"), "petition_letter", ["body"], unique=False)
    op.create_index(
        op.f("ix_petition_letter_workspace"), "petition_letter", ["workspace"], unique=False
    )
