"""Add letters."""

import sqlalchemy as sa
from alembic import op

depends_on = ["outgoing/0001_add_outgoing_papers"]
_LETTER_TEXTS = (
    *("code", "code_order", "owner", "source", "kind", "summary"),
    *("crowd", "eligibility", "relation", "originals", "state", "outcome"),
    *("body", "due_basis", "body_order", "words"),
)


def upgrade() -> None:
    _migrate_letter_permit()
    _migrate_letter_writer()
    _migrate_letter()
    _index_letter()
    _migrate_letter_look()
    _migrate_letter_scan()
    _migrate_letter_step()


def _migrate_letter_permit() -> None:
    op.create_table(
        "letter_permit",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("granted_by", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_permit")),
    )


def _migrate_letter_writer() -> None:
    op.create_table(
        "letter_writer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("protected", sa.Boolean(), nullable=False),
        sa.Column("marks", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_writer")),
        sqlite_autoincrement=True,
    )


def _migrate_letter() -> None:
    op.create_table(
        "letter",
        sa.Column("id", sa.Integer(), nullable=False),
        *(sa.Column(name, sa.Text(), nullable=False) for name in _LETTER_TEXTS),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("received", sa.Date(), nullable=False),
        sa.Column("writer", sa.Integer(), nullable=False),
        sa.Column("people", sa.Integer(), nullable=False),
        sa.Column("earlier", sa.Integer(), nullable=True),
        sa.Column("due", sa.Date(), nullable=True),
        sa.Column("due_from", sa.Date(), nullable=True),
        sa.Column("due_days", sa.Integer(), nullable=True),
        sa.Column("due_working", sa.Boolean(), nullable=True),
        sa.ForeignKeyConstraint(["earlier"], ["letter.id"], name=op.f("fk_letter_earlier")),
        sa.ForeignKeyConstraint(["writer"], ["letter_writer.id"], name=op.f("fk_letter_writer")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter")),
        sa.UniqueConstraint("year", "number", name=op.f("uq_letter_year_number")),
        sqlite_autoincrement=True,
    )


def _index_letter() -> None:
    op.create_index(op.f("ix_letter_earlier"), "letter", ["earlier"], unique=False)
    op.create_index("ix_letter_state_due", "letter", ["state", "due"], unique=False)
    op.create_index(op.f("ix_letter_writer"), "letter", ["writer"], unique=False)


def _migrate_letter_look() -> None:
    op.create_table(
        "letter_look",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("writer", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("field", sa.Text(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["writer"], ["letter_writer.id"], name=op.f("fk_letter_look_writer")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_look")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_letter_look_writer"), "letter_look", ["writer"], unique=False)


def _migrate_letter_scan() -> None:
    op.create_table(
        "letter_scan",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("letter", sa.Integer(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.Column("name", sa.LargeBinary(), nullable=False),
        sa.Column("type", sa.Text(), nullable=False),
        sa.Column("size", sa.BigInteger(), nullable=False),
        sa.Column("added_at", sa.BigInteger(), nullable=False),
        sa.Column("removed", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_letter_scan_file")),
        sa.ForeignKeyConstraint(["letter"], ["letter.id"], name=op.f("fk_letter_scan_letter")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_scan")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_letter_scan_file"), "letter_scan", ["file"], unique=False)
    op.create_index(op.f("ix_letter_scan_letter"), "letter_scan", ["letter"], unique=False)


def _migrate_letter_step() -> None:
    op.create_table(
        "letter_step",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("letter", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("act", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("due", sa.Date(), nullable=True),
        sa.Column("capacity", sa.Text(), nullable=False),
        sa.Column("signer", sa.Text(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(["letter"], ["letter.id"], name=op.f("fk_letter_step_letter")),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_letter_step_paper")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_step")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_letter_step_letter"), "letter_step", ["letter"], unique=False)
    op.create_index(op.f("ix_letter_step_paper"), "letter_step", ["paper"], unique=False)
