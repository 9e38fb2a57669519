"""Log reissued codes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "code_reissue",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("identity_check", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_code_reissue")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_code_reissue_subject"), "code_reissue", ["subject"])
