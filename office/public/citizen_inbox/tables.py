"""What waits in the inbox and where it went, and the switch that lets citizens send."""

from sqlalchemy import BigInteger, Boolean, Column, ForeignKey, Integer, LargeBinary, Table, Text

from db.tables import office
from office.casework.feedback.tables import cases
from office.casework.letters.tables import letters, writers
from office.casework.petitions.tables import petitions
from office.kit import citizen_words
from office.kit.citizen_words import Part, Whose
from office.kit.database.records import Record
from office.public.submissions.tables import submissions

# Not logged, so that the reply can be erased.
items = Table(
    "inbox_item",
    office,
    Column("id", ForeignKey(submissions.c.id), primary_key=True, autoincrement=False),
    Column("kind", Text, nullable=False),  # as what it came
    Column("state", Text, nullable=False, index=True),
    # While a denunciation is in no register, the looks at it are logged for this empty writer.
    # For one that came through the petitions or the reports, this is its letter's writer.
    Column("writer", ForeignKey(writers.c.id), index=True),
    Column("handled_by", Text),
    Column("handled_at", BigInteger),
    Column("petition", ForeignKey(petitions.c.id), index=True),
    Column("letter", ForeignKey(letters.c.id), index=True),
    Column("feedback", ForeignKey(cases.c.id), index=True),
    Column("reporter_key", LargeBinary),  # sealed; it opens that case as its reporter
    Column("reply", LargeBinary),  # sealed
)


class InboxItem(Record, frozen=True):
    """Something that a citizen sent, and the register to which it went."""

    stored_in = items

    id: int
    kind: str
    state: str
    writer: int | None
    handled_by: str | None
    handled_at: int | None
    petition: int | None
    letter: int | None
    feedback: int | None
    reporter_key: bytes | None
    reply: bytes | None


class ReceivedItem(InboxItem, frozen=True):
    """An item with the sealed content, sender, time and language of its submission."""

    content: bytes | None
    sender: int | None
    at: int
    language: str


# It has one row, or none until the switch is first set.
switches = Table(
    "inbox_switch",
    office,
    Column("id", Integer, primary_key=True),
    Column("takes_submissions", Boolean, nullable=False),
    sqlite_autoincrement=True,
)

citizen_words.blanked(items.c.id, Whose.SUBMISSION, Part.REPLIES, "reply")
citizen_words.blanked(items.c.id, Whose.SUBMISSION, Part.SUBMISSION, "reporter_key")
