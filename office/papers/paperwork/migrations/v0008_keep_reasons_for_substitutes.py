"""Keep reasons for substitutes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "paperwork_substitution",
        sa.Column("paper", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_paperwork_substitution_paper")
        ),
        sa.PrimaryKeyConstraint("paper", name=op.f("pk_paperwork_substitution")),
    )
