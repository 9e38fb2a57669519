"""The tables of letters, their steps and their writers, whose details are sealed.

A moved report is feedback from the portal that became a letter. "Not logged" means that a table's
changes are kept out of the office's change log.
"""

from datetime import date

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    ColumnElement,
    Date,
    ForeignKey,
    Index,
    Integer,
    LargeBinary,
    Table,
    Text,
    UniqueConstraint,
    false,
)

from db.tables import office
from office.casework.petitions.tables import petitions
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.council.workspace_sql import workspace_column
from office.kit.database.records import Record
from office.kit.derived_columns import order_column, text_column, words_column
from office.kit.files.tables import files
from office.papers.outgoing.tables import outgoing

# Never logged, so that protecting a writer leaves no past. Only `identity.py` touches it.
# The submission and the report that a letter came from refer to the same row, as `sender`.
writers = Table(
    "letter_writer",
    office,
    Column("id", Integer, primary_key=True),
    Column("sealed", LargeBinary, nullable=False),  # empty once released
    Column("protected", Boolean, nullable=False),
    text_column("marks"),  # keyed digests by which an ordinary writer is found
    # Whether every part of the name is masked in the stored texts; see `jobs.py`.
    Column("texts_masked", Boolean, nullable=False, server_default=false()),
    # Whether `office.public.rewording` has read the texts since one was last typed.
    Column("doubts_listed", Boolean, nullable=False, server_default=false()),
    Column("originals", LargeBinary),  # sealed: the stored texts as they were before masking
    Index("ix_letter_writer_masked", "protected", "texts_masked"),
    sqlite_autoincrement=True,
)


class LetterWriter(Record, frozen=True):
    stored_in = writers

    id: int
    sealed: bytes
    protected: bool
    marks: str
    texts_masked: bool
    doubts_listed: bool
    originals: bytes | None


letters = Table(
    "letter",
    office,
    Column("id", Integer, primary_key=True),
    Column("year", Integer, nullable=False),
    Column("number", Integer, nullable=False),
    text_column("code"),  # "214/2026"
    text_column("code_order"),
    text_column("owner"),
    Column("received", Date, nullable=False),
    text_column("source"),
    Column("writer", ForeignKey(writers.c.id), nullable=False, index=True),
    text_column("kind"),
    text_column("summary"),
    Column("people", Integer, nullable=False),
    text_column("crowd"),  # "yes" for five people and more
    text_column("eligibility"),
    Column("earlier", ForeignKey("letter.id"), index=True),
    text_column("relation"),  # to `earlier`
    text_column("originals"),
    text_column("state"),
    text_column("outcome"),
    text_column("body"),
    # The limit that runs now, with its rule as it stood when it began.
    Column("due", Date),
    Column("due_from", Date),
    Column("due_days", Integer),
    Column("due_working", Boolean),
    text_column("due_basis"),
    Column("reference", Text, nullable=False, server_default=""),  # its number in an earlier book
    Column("identity", Text, nullable=False, server_default=""),  # keyed; only if it was imported
    # It was imported overdue, and nobody has taken a step since.
    Column("backlog", Boolean, nullable=False, server_default=false()),
    order_column("body"),
    words_column("code", "reference", "summary", "body"),
    UniqueConstraint("year", "number"),
    Index("ix_letter_state_due", "state", "due"),
    Index("ix_letter_body", "body", "body_order"),
    Index("ix_letter_code_order", "code_order"),
    workspace_column(),
    sqlite_autoincrement=True,
)


class Letter(Record, frozen=True):
    stored_in = letters

    id: int
    year: int
    number: int
    code: str
    code_order: str
    owner: str
    received: date
    source: str
    writer: int
    kind: str
    summary: str
    people: int
    crowd: str
    eligibility: str
    earlier: int | None
    relation: str
    originals: str
    state: str
    outcome: str
    body: str
    due: date | None
    due_from: date | None
    due_days: int | None
    due_working: bool | None
    due_basis: str
    reference: str
    identity: str
    backlog: bool
    workspace: str


steps = Table(
    "letter_step",
    office,
    Column("id", Integer, primary_key=True),
    Column("letter", ForeignKey(letters.c.id), nullable=False, index=True),
    text_column("owner"),
    text_column("act"),
    Column("day", Date, nullable=False),
    text_column("body"),
    text_column("notation"),  # of the body's answer
    text_column("text"),
    Column("due", Date),
    text_column("capacity"),  # with `signer`, who signs its paper
    text_column("signer"),
    Column("paper", ForeignKey(outgoing.c.id), index=True),
    sqlite_autoincrement=True,
)


class LetterStep(Record, frozen=True):
    stored_in = steps

    id: int
    letter: int
    owner: str
    act: str
    day: date
    body: str
    notation: str
    text: str
    due: date | None
    capacity: str
    signer: str
    paper: int | None


# Name and content are sealed for every letter: any may turn out to be a denunciation.
scans = Table(
    "letter_scan",
    office,
    Column("id", Integer, primary_key=True),
    Column("letter", ForeignKey(letters.c.id), nullable=False, index=True),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("name", LargeBinary, nullable=False),
    text_column("type"),
    Column("size", BigInteger, nullable=False),
    Column("added_at", BigInteger, nullable=False),
    Column("removed", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

# The petition does not say which letter it became: every delegate reads the petitions.
from_petitions = Table(
    "letter_from_petition",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False, index=True),
    Column("letter", ForeignKey(letters.c.id), nullable=False, index=True),
    sqlite_autoincrement=True,
)

# What each reporter of a moved report said. Not logged, so that one of them can be erased.
statements = Table(
    "letter_statement",
    office,
    Column("id", Integer, primary_key=True),
    Column("letter", ForeignKey(letters.c.id), nullable=False, index=True),
    Column("reporter", Integer, nullable=False),
    Column("sender", ForeignKey(writers.c.id), index=True),  # unless it is the letter's writer
    Column("sealed", LargeBinary, nullable=False),
    sqlite_autoincrement=True,
)


class Statement(Record, frozen=True):
    stored_in = statements

    id: int
    letter: int
    reporter: int
    sender: int | None
    sealed: bytes


# The queue of `sealing.py`. A migration has no key, so it leaves its letters to a job.
to_seal = Table(
    "letter_to_seal",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the letter
    Column("has_summary", Boolean, nullable=False, default=False),  # a neutral one
    Column("upgraded", Boolean, nullable=False, default=False),
)

permits = Table(
    "letter_permit",
    office,
    Column("id", Text, primary_key=True),  # the person
    text_column("granted_by"),
    Column("at", BigInteger, nullable=False),
)


class Permit(Record, frozen=True):
    stored_in = permits

    id: str
    granted_by: str
    at: int


# Only ever added to, and not logged: the undo of a change must not take a look with it.
looks = Table(
    "letter_look",
    office,
    Column("id", Integer, primary_key=True),
    Column("writer", ForeignKey(writers.c.id), nullable=False, index=True),
    text_column("person"),
    Column("at", BigInteger, nullable=False),
    text_column("field"),
    text_column("reason"),
    sqlite_autoincrement=True,
)


class Look(Record, frozen=True):
    stored_in = looks

    id: int
    writer: int
    person: str
    at: int
    field: str
    reason: str


citizen_words.masked(letters.c.id, Whose.LETTER, "summary", places=("body",))
citizen_words.masked(steps.c.letter, Whose.LETTER, "text", places=("body",))
citizen_words.masked(looks.c.writer, Whose.WRITER, "reason")
# The law keeps these for a letter that was signed or acted on. Otherwise see `personal_data.py`.
citizen_words.exempt(writers, "sealed", "marks", "originals")
citizen_words.exempt(scans, "name")
citizen_words.exempt(statements, "sealed")


def overdue(today: date) -> ColumnElement[bool]:
    """Match the letters whose present step is past its deadline. A suspended one has none."""
    return letters.c.due < today
