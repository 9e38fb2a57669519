"""Queue news for Zalo."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "feedback_zalo",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["feedback_reporter.id"], name=op.f("fk_feedback_zalo_link")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_zalo")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_feedback_zalo_link"), "feedback_zalo", ["link"], unique=False)
    op.create_index(op.f("ix_feedback_zalo_next_at"), "feedback_zalo", ["next_at"], unique=False)
