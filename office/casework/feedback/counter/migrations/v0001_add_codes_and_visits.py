"""Add codes and visits."""

import sqlalchemy as sa
from alembic import op

depends_on = ["feedback/0001_add_feedback"]


def upgrade() -> None:
    _migrate_counter_code()
    _migrate_counter_visit()


def _migrate_counter_code() -> None:
    op.create_table(
        "counter_code",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("sending", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_counter_code")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_counter_code", "counter_code", ["code"], unique=True)
    op.create_index(op.f("ix_counter_code_at"), "counter_code", ["at"], unique=False)
    op.create_index("ix_counter_sending", "counter_code", ["sending"], unique=False)


def _migrate_counter_visit() -> None:
    op.create_table(
        "counter_visit",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("feedback", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("act", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["feedback"], ["feedback_case.id"], name=op.f("fk_counter_visit_feedback")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_counter_visit")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_counter_visit_feedback"), "counter_visit", ["feedback"], unique=False)
