"""Subscribers and their digests, the daily messages with the news on what they follow.

No table is written to the change log, so that an address can be erased.
"""

from datetime import date
from enum import StrEnum, auto

from sqlalchemy import BigInteger, Column, Date, ForeignKey, Integer, LargeBinary, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record


class Channel(StrEnum):
    MAIL = auto()
    ZALO = auto()


class State(StrEnum):
    WAITING = auto()
    QUEUED = auto()  # in Zalo's queue
    SENT = auto()
    FAILED = auto()


subscribers = Table(
    "subscriber",
    office,
    Column("id", Integer, primary_key=True),
    Column("channel", Text, nullable=False),
    Column("address", LargeBinary, nullable=False),  # sealed
    Column("address_hash", LargeBinary, nullable=False, unique=True),
    Column("mailbox_hash", LargeBinary, nullable=False, index=True),  # see `rules.mailbox_of`
    Column("language", Text, nullable=False),
    Column("invitations", Integer, nullable=False, default=0),  # unanswered requests to confirm
    Column("invited_at", BigInteger, nullable=False, default=0),
    Column("invite_at", BigInteger, index=True),  # while an invitation waits to be sent
    Column("last_event", Integer, nullable=False, default=0),  # that a digest has covered
    Column("checked_on", Date),  # for news; none if the clerk has asked for a check now
    Column("sent_on", Date),
    Column("failures", Integer, nullable=False, default=0),  # undeliverable digests in a row
    sqlite_autoincrement=True,
)


class Subscriber(Record, frozen=True):
    stored_in = subscribers

    id: int
    channel: str
    address: bytes
    address_hash: bytes
    mailbox_hash: bytes
    language: str
    invitations: int
    invited_at: int
    invite_at: int | None
    last_event: int
    checked_on: date | None
    sent_on: date | None
    failures: int


subscriptions = Table(
    "subscription",
    office,
    Column("id", Integer, primary_key=True),
    Column("subscriber", ForeignKey(subscribers.c.id), nullable=False, index=True),
    Column("kind", Text, nullable=False),
    Column("key", LargeBinary, nullable=False),  # sealed
    Column("request_hash", LargeBinary, nullable=False, index=True),  # of the form that asked
    Column("at", BigInteger, nullable=False),
    Column("since", Integer, index=True),  # the last event before it; none until it is confirmed
    sqlite_autoincrement=True,
)

# Numbers public events in the order in which they were noticed. It holds none of their words.
events = Table(
    "subscription_event",
    office,
    Column("id", Integer, primary_key=True),
    Column("key", Text, nullable=False, unique=True),
    sqlite_autoincrement=True,
)

digests = Table(
    "subscription_digest",
    office,
    Column("id", Integer, primary_key=True),
    Column("subscriber", ForeignKey(subscribers.c.id), nullable=False, index=True),
    Column("first_event", Integer, nullable=False),
    Column("last_event", Integer, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("at", BigInteger, nullable=False),
    Column("next_at", BigInteger, index=True),  # while it waits
    sqlite_autoincrement=True,
)


class Digest(Record, frozen=True):
    """A message to one subscriber about the events between two numbers."""

    stored_in = digests

    id: int
    subscriber: int
    first_event: int
    last_event: int
    state: str
    at: int
    next_at: int | None


# One row for each mail of the last 24 hours, because providers count over such a window.
sent_mails = Table(
    "subscription_sent_mail",
    office,
    Column("id", Integer, primary_key=True),
    Column("at", BigInteger, nullable=False, index=True),
    sqlite_autoincrement=True,
)

citizen_words.deleted(subscribers.c.id, Whose.SUBSCRIBER)
citizen_words.deleted(subscriptions.c.subscriber, Whose.SUBSCRIBER)
citizen_words.deleted(digests.c.subscriber, Whose.SUBSCRIBER)
