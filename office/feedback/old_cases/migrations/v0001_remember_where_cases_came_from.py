"""Remember where cases came from."""

import sqlalchemy as sa
from alembic import op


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
    op.create_index(op.f("ix_feedback_origin_code"), "feedback_origin", ["code"], unique=False)
    op.create_index(
        op.f("ix_feedback_origin_feedback"), "feedback_origin", ["feedback"], unique=False
    )
    op.create_index(
        op.f("ix_feedback_origin_identity"), "feedback_origin", ["identity"], unique=False
    )
