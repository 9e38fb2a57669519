"""What was last announced about a meeting, whom it invites, and what they replied."""

from datetime import date

from sqlalchemy import (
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
from office.kit.link_keys import key_table
from office.kit.notices.outbox import mail_table

# A copy of the journal's facts: the worker reads no journal, and a cancelled meeting has none.
announcements = Table(
    "meeting_announcement",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False, unique=True),
    Column("sequence", Integer, nullable=False),  # of its calendar event
    Column("changed_at", BigInteger, nullable=False),
    Column("name", Text, nullable=False),
    Column("starts", Text, nullable=False, index=True),  # ISO, in local time
    Column("ends", Text, nullable=False),
    Column("venue", Text, nullable=False),
    Column("online", Boolean, nullable=False),
    Column("cancelled", Boolean, nullable=False, default=False),
    Column("reason", Text, nullable=False, default=""),
    Column("series", Integer, index=True),  # the number of the first of its repeats
    Column("repeat", Text, nullable=False, default=""),
    Column("holidays", Text, nullable=False, default=""),
    Column("usual_day", Date),  # by the series' pattern, before any move
    sqlite_autoincrement=True,
)


class Announcement(Record, frozen=True):
    stored_in = announcements

    id: int
    session: int
    sequence: int
    changed_at: int
    name: str
    starts: str
    ends: str
    venue: str
    online: bool
    cancelled: bool
    reason: str
    series: int | None
    repeat: str
    holidays: str
    usual_day: date | None


invitations = Table(
    "meeting_invitation",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", ForeignKey(announcements.c.session), nullable=False),
    Column("person", Text, nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("by_link", Boolean, nullable=False),  # a guest who cannot sign in
    Column("address", Text, nullable=False, default=""),  # else that of their account
    Column("withdrawn", Boolean, nullable=False, default=False),
    Column("reply", Text, nullable=False, default=""),
    Column("note", Text, nullable=False, default=""),
    UniqueConstraint("session", "person"),
    sqlite_autoincrement=True,
)


class Invitation(Record, frozen=True):
    stored_in = invitations

    id: int
    session: int
    person: str
    name: str
    by_link: bool
    address: str
    withdrawn: bool
    reply: str
    note: str


keys = key_table("meeting_invitation_key", invitations)
mails = mail_table("meeting_invitation_mail", invitations)
