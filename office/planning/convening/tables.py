"""The council's settings, each session's notice, and the delegates' replies."""

from datetime import date

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit.database.records import Record
from office.kit.files.tables import files

# One row at most.
settings = Table(
    "convening_setting",
    office,
    Column("id", Integer, primary_key=True),
    Column("notice_days", Integer, nullable=False),  # these three: before the opening
    Column("answer_days", Integer, nullable=False),
    Column("document_days", Integer, nullable=False),
    Column("reminder_days", JSON, nullable=False),  # before a deadline
    Column("template", ForeignKey(files.c.digest)),
    Column("template_name", Text, nullable=False),
    Column("excerpt", JSON, nullable=False),  # the template's first paragraphs
    Column("days_unchosen", Boolean),  # `document_days` is only a former default
    sqlite_autoincrement=True,
)

notices = Table(
    "convening_notice",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, unique=True),
    Column("number", Text, nullable=False),
    Column("day", Date),
    Column("place", Text, nullable=False),
    Column("signer_post", Text, nullable=False),
    Column("signer", Text, nullable=False),
    Column("answer_by", Date),
    Column("note", Text, nullable=False),
    sqlite_autoincrement=True,
)


class StoredDetails(Record, frozen=True):
    stored_in = notices

    id: int
    session: int
    number: str
    day: date | None
    place: str
    signer_post: str
    signer: str
    answer_by: date | None
    note: str


# A notice as it last went out.
issues = Table(
    "convening_issue",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, unique=True),
    Column("uid", Text, nullable=False),  # begins the ids of its calendar events
    Column("sequence", Integer, nullable=False),  # 0, and one more with each change
    Column("sent_at", BigInteger, nullable=False),
    Column("last_day", Date, nullable=False),
    Column("summons", JSON, nullable=False),
    Column("cancelled", JSON, nullable=False),  # of `Event`: sent earlier and dropped since
    Column("roster", JSON, nullable=False),  # of `Delegate`
    Column("template", ForeignKey(files.c.digest)),  # keeps the file that `summons` names
    sqlite_autoincrement=True,
)

# Not logged: a reason may speak of somebody's health, and the log forgets nothing.
replies = Table(
    "convening_reply",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("person", Text, nullable=False),
    Column("attends", Boolean, nullable=False),
    Column("reason", Text, nullable=False),
    Column("recorded_by", Text, nullable=False),  # the delegate, or a clerk who telephoned
    Column("at", BigInteger, nullable=False),
    Column("opening", Text, nullable=False, server_default=""),  # the only start it holds for
    UniqueConstraint("session", "person"),
    sqlite_autoincrement=True,
)


class ConveningReply(Record, frozen=True):
    stored_in = replies

    id: int
    session: int
    person: str
    attends: bool
    reason: str
    recorded_by: str
    at: int
    opening: str
