"""Notices, and where each person wants them mailed. Times are microseconds."""

from datetime import date
from typing import Any

from sqlalchemy import JSON, BigInteger, Column, Date, Index, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record

notice = Table(
    "notice",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False, index=True),
    Column("key", Text, nullable=False),  # a catalogue key, translated when read
    Column("facts", JSON, nullable=False),  # for its placeholders
    Column("link", Text, nullable=False),
    Column("due", Date),
    Column("at", BigInteger, nullable=False),
    Column("read_at", BigInteger),
    Column("mail_at", BigInteger),  # while it waits to be mailed
    sqlite_autoincrement=True,
)


class Notice(Record, frozen=True):
    stored_in = notice

    id: int
    person: str
    key: str
    facts: dict[str, Any]
    link: str
    due: date | None
    at: int
    read_at: int | None
    mail_at: int | None


mailbox = Table(
    "mailbox",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False, unique=True),
    Column("address", Text, nullable=False),
    Column("language", Text, nullable=False),
    Column("muted", Text, nullable=False),  # topics that are not mailed, with spaces between
    sqlite_autoincrement=True,
)


class Mailbox(Record, frozen=True):
    stored_in = mailbox

    id: int
    person: str
    address: str
    language: str
    muted: str


failed_mails = Table(
    "failed_mail",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),  # the name of a `MailKind`, which gives the rest meaning
    Column("link", Integer, nullable=False),
    Column("person", Text, nullable=False),  # the recipient, if `link` does not tell
    Column("key", Text, nullable=False),  # what sort of mail it was
    Column("status", Text, nullable=False),  # the server's code, if it refused
    Column("at", BigInteger, nullable=False),
    Index("ix_failed_mail_kind", "kind", "link"),
    sqlite_autoincrement=True,
)
# The calendar events whose ids end in the hub's host name; see `office/kit/calendar_ids.py`.
sent_events = Table(
    "sent_event",
    office,
    Column("key", Text, primary_key=True),
    Column("host", Text, nullable=False),  # empty until the worker has stored it
)

citizen_words.masked(notice.c.facts, Whose.CODE, "facts")
