"""Notices, and where each person wants them mailed. Times are microseconds."""

from datetime import date
from typing import Any

from sqlalchemy import JSON, BigInteger, Column, Date, Integer, Table, Text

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
    """A notice in one person's inbox."""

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
    """A person's mail settings: their address, their language and the topics they have muted."""

    stored_in = mailbox

    id: int
    person: str
    address: str
    language: str
    muted: str


citizen_words.masked(notice.c.facts, Whose.CODE, "facts")
