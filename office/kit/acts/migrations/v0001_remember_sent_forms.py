"""Remember sent forms."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "act_portion",
        sa.Column("act", sa.Text(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("pending", sa.Text(), nullable=True),
        sa.Column("change", sa.BigInteger(), nullable=True),
        sa.Column("result", sa.JSON(), nullable=True),
        sa.PrimaryKeyConstraint("act", "number", name=op.f("pk_act_portion")),
    )
    op.create_index(op.f("ix_act_portion_at"), "act_portion", ["at"], unique=False)
