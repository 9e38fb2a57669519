"""Add supervisions."""

import sqlalchemy as sa
from alembic import op

depends_on = ["outgoing/0002_keep_the_register"]
PARENT = "supervision"  # with its column it would look like a key of the words


def upgrade() -> None:
    _migrate_supervision_programme()
    _migrate_supervision()
    _migrate_supervision_body()
    _migrate_supervision_member()
    _migrate_supervision_paper()


def _migrate_supervision_programme() -> None:
    op.create_table(
        "supervision_programme",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("basis", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_supervision_programme")),
    )


def _migrate_supervision() -> None:
    op.create_table(
        "supervision",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("scope", sa.Text(), nullable=False),
        sa.Column("basis", sa.Text(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("overseer", sa.Text(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("formed_on", sa.Date(), nullable=True),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("answers_due", sa.Date(), nullable=True),
        sa.Column("report_due", sa.Date(), nullable=True),
        sa.Column("last_day", sa.Date(), nullable=False),
        sa.Column("closed_on", sa.Date(), nullable=True),
        sa.Column("remark", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_supervision_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_supervision")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_supervision_closed_on"), "supervision", ["closed_on"], unique=False)


def _migrate_supervision_body() -> None:
    op.create_table(
        "supervision_body",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("supervision", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(
            ["supervision"], [f"{PARENT}.id"], name=op.f("fk_supervision_body_supervision")
        ),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_supervision_body_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_supervision_body")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_supervision_body_supervision"), "supervision_body", ["supervision"], unique=False
    )


def _migrate_supervision_member() -> None:
    op.create_table(
        "supervision_member",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("supervision", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("rank", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["supervision"], [f"{PARENT}.id"], name=op.f("fk_supervision_member_supervision")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_supervision_member")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_supervision_member_person"), "supervision_member", ["person"], unique=False
    )
    op.create_index(
        op.f("ix_supervision_member_supervision"),
        "supervision_member",
        ["supervision"],
        unique=False,
    )


def _migrate_supervision_paper() -> None:
    op.create_table(
        "supervision_paper",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("supervision", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("fixed", sa.Text(), nullable=False),
        sa.Column("outgoing", sa.Integer(), nullable=True),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(
            ["outgoing"], ["outgoing_paper.id"], name=op.f("fk_supervision_paper_outgoing")
        ),
        sa.ForeignKeyConstraint(
            ["supervision"], [f"{PARENT}.id"], name=op.f("fk_supervision_paper_supervision")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_supervision_paper")),
        sa.UniqueConstraint(
            "supervision", "kind", name=op.f("uq_supervision_paper_supervision_kind")
        ),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_supervision_paper_outgoing"), "supervision_paper", ["outgoing"])
