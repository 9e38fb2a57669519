"""Link petitions to the letters that they became."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]


def upgrade() -> None:
    op.create_table(
        "letter_from_petition",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("letter", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["petition"], ["petition.id"], name=op.f("fk_letter_from_petition_petition")
        ),
        sa.ForeignKeyConstraint(
            ["letter"], ["letter.id"], name=op.f("fk_letter_from_petition_letter")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_from_petition")),
        sqlite_autoincrement=True,
    )
    for column in ("petition", "letter"):
        op.create_index(op.f(f"ix_letter_from_petition_{column}"), "letter_from_petition", [column])
