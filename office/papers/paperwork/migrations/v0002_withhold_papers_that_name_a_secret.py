"""Withhold papers that name a secret."""

import sqlalchemy as sa
from alembic import op

depends_on = ["outgoing/0001_add_outgoing_papers"]


def upgrade() -> None:
    op.create_table(
        "paperwork_withheld",
        sa.Column("paper", sa.Integer(), autoincrement=False, nullable=False),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_paperwork_withheld_paper")
        ),
        sa.PrimaryKeyConstraint("paper", name=op.f("pk_paperwork_withheld")),
    )
