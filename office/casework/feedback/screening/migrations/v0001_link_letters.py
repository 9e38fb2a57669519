"""Link reports to letters, and index the list."""

import sqlalchemy as sa
from alembic import op

depends_on = ["feedback/0001_add_feedback", "letters/0001_add_letters"]

LISTED = "received_on id kind channel commune unit state reason due"
MARKED = "verdict published_on proven words"


def upgrade() -> None:
    op.create_table(
        "feedback_letter",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("feedback", sa.Integer(), nullable=False),
        sa.Column("letter", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["feedback"], ["feedback_case.id"], name=op.f("fk_feedback_letter_feedback")
        ),
        sa.ForeignKeyConstraint(["letter"], ["letter.id"], name=op.f("fk_feedback_letter_letter")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_letter")),
        sqlite_autoincrement=True,
    )
    for column in ("feedback", "letter"):
        op.create_index(op.f(f"ix_feedback_letter_{column}"), "feedback_letter", [column])
    op.create_index("ix_feedback_listed", "feedback_case", f"{LISTED} {MARKED}".split())
    op.create_index("ix_feedback_words", "feedback_case", ["received_on", "id", "words"])
    op.create_index("ix_feedback_place", "feedback_case", ["place"])
