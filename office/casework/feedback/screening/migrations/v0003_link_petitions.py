"""Link reports to the petitions that they became."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]


def upgrade() -> None:
    op.create_table(
        "feedback_petition",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("feedback", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["feedback"], ["feedback_case.id"], name=op.f("fk_feedback_petition_feedback")
        ),
        sa.ForeignKeyConstraint(
            ["petition"], ["petition.id"], name=op.f("fk_feedback_petition_petition")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_petition")),
        sqlite_autoincrement=True,
    )
    for column in ("feedback", "petition"):
        op.create_index(op.f(f"ix_feedback_petition_{column}"), "feedback_petition", [column])
