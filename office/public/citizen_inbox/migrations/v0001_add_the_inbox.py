"""Add the inbox."""

import sqlalchemy as sa
from alembic import op

depends_on = [
    "feedback/0001_add_feedback",
    "letters/0001_add_letters",
    "petitions/0001_add_petitions",
    "submissions/0001_add_submissions",
]

LINKS = {
    "writer": "letter_writer",
    "petition": "petition",
    "letter": "letter",
    "feedback": "feedback_case",
}


def upgrade() -> None:
    op.create_table(
        "inbox_item",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("handled_by", sa.Text(), nullable=True),
        sa.Column("handled_at", sa.BigInteger(), nullable=True),
        *(sa.Column(column, sa.Integer(), nullable=True) for column in LINKS),
        sa.Column("reporter_key", sa.LargeBinary(), nullable=True),
        sa.Column("reply", sa.LargeBinary(), nullable=True),
        *(
            sa.ForeignKeyConstraint([column], [f"{table}.id"], name=op.f(f"fk_inbox_item_{column}"))
            for column, table in {"id": "submission", **LINKS}.items()
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_inbox_item")),
    )
    for column in ("state", *LINKS):
        op.create_index(op.f(f"ix_inbox_item_{column}"), "inbox_item", [column])
    op.create_table(
        "inbox_switch",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("takes_submissions", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_inbox_switch")),
        sqlite_autoincrement=True,
    )
