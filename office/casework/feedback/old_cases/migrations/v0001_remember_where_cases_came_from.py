"""Remember where cases came from."""

import sqlalchemy as sa
from alembic import op

depends_on = ["feedback/0001_add_feedback"]


def upgrade() -> None:
    op.create_table(
        "feedback_origin",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("feedback", sa.Integer(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("identity", sa.Text(), nullable=False),
        sa.Column("reference", sa.Text(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.Column("soundness", sa.Text(), nullable=False),
        sa.Column("faults", sa.Text(), nullable=False),
        sa.Column("line", sa.Integer(), nullable=False),
        sa.Column("received_on", sa.Date(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["feedback"], ["feedback_case.id"], name=op.f("fk_feedback_origin_feedback")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_origin")),
        sqlite_autoincrement=True,
    )
    for name in ("code", "feedback", "identity"):
        op.create_index(op.f(f"ix_feedback_origin_{name}"), "feedback_origin", [name])
