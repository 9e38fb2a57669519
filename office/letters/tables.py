"""Letters, what was done with them, and their writers, who stand apart and sealed."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Index,
    Integer,
    LargeBinary,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit.derived_columns import order_column, words_column
from office.kit.files.tables import files
from office.outgoing.tables import outgoing


def _text(name: str) -> Column[str]:
    return Column(name, Text, nullable=False)


# Never logged, so that protecting a writer leaves no past. Only `identity.py` touches it.
writers = Table(
    "letter_writer",
    office,
    Column("id", Integer, primary_key=True),
    Column("sealed", LargeBinary, nullable=False),
    Column("protected", Boolean, nullable=False),
    _text("marks"),  # keyed digests by which an ordinary writer is found
    sqlite_autoincrement=True,
)

letters = Table(
    "letter",
    office,
    Column("id", Integer, primary_key=True),
    Column("year", Integer, nullable=False),
    Column("number", Integer, nullable=False),
    _text("code"),  # "214/2026"
    _text("code_order"),
    _text("owner"),
    Column("received", Date, nullable=False),
    _text("source"),
    Column("writer", ForeignKey(writers.c.id), nullable=False, index=True),
    _text("kind"),
    _text("summary"),
    Column("people", Integer, nullable=False),
    _text("crowd"),  # "yes" for five people and more
    _text("eligibility"),
    Column("earlier", ForeignKey("letter.id"), index=True),
    _text("relation"),  # to `earlier`
    _text("originals"),
    _text("state"),
    _text("outcome"),
    _text("body"),
    # The limit that runs now, with its rule as it stood when it began.
    Column("due", Date),
    Column("due_from", Date),
    Column("due_days", Integer),
    Column("due_working", Boolean),
    _text("due_basis"),
    order_column("body"),
    words_column("code", "summary", "body"),
    UniqueConstraint("year", "number"),
    Index("ix_letter_state_due", "state", "due"),
    Index("ix_letter_body", "body", "body_order"),
    Index("ix_letter_code_order", "code_order"),
    sqlite_autoincrement=True,
)

steps = Table(
    "letter_step",
    office,
    Column("id", Integer, primary_key=True),
    Column("letter", ForeignKey(letters.c.id), nullable=False, index=True),
    _text("owner"),
    _text("act"),
    Column("day", Date, nullable=False),
    _text("body"),
    _text("notation"),  # of the body's answer
    _text("text"),
    Column("due", Date),
    _text("capacity"),  # with `signer`, who signs its paper
    _text("signer"),
    Column("paper", ForeignKey(outgoing.c.id), index=True),
    sqlite_autoincrement=True,
)

# Name and content are sealed for every letter: any may turn out to be a denunciation.
scans = Table(
    "letter_scan",
    office,
    Column("id", Integer, primary_key=True),
    Column("letter", ForeignKey(letters.c.id), nullable=False, index=True),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("name", LargeBinary, nullable=False),
    _text("type"),
    Column("size", BigInteger, nullable=False),
    Column("added_at", BigInteger, nullable=False),
    Column("removed", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

permits = Table(
    "letter_permit",
    office,
    Column("id", Text, primary_key=True),  # the person
    _text("granted_by"),
    Column("at", BigInteger, nullable=False),
)

# Only ever added to, and not logged: the undo of a change must not take a look with it.
looks = Table(
    "letter_look",
    office,
    Column("id", Integer, primary_key=True),
    Column("writer", ForeignKey(writers.c.id), nullable=False, index=True),
    _text("person"),
    Column("at", BigInteger, nullable=False),
    _text("field"),
    _text("reason"),
    sqlite_autoincrement=True,
)
