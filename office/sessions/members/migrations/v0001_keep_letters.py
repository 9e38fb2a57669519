"""Keep letters."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "delegate_letter",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("matter", sa.Integer(), nullable=False),
        sa.Column("occasion", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("batch", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("trouble", sa.JSON(none_as_null=True), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_delegate_letter")),
        sa.UniqueConstraint(
            "kind",
            "matter",
            "occasion",
            "person",
            name=op.f("uq_delegate_letter_kind_matter_occasion_person"),
        ),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_delegate_letter_batch"), "delegate_letter", ["batch"], unique=False)
