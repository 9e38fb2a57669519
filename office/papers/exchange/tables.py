"""The tables of the inbox and the outbox.

Unlike the registers they are not logged, so that a state secret can be erased from them.
"""

from datetime import date
from enum import StrEnum, auto
from typing import Any, TypedDict

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Index,
    Integer,
    Table,
    Text,
    UniqueConstraint,
    false,
    select,
)

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.kit.files.tables import files
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import outgoing

PATH = "/office/exchange"
HELD_BACK = "exchange.held_back"


class Fault(TypedDict):
    """A stored UserError: its catalogue key, and the values for its placeholders."""

    key: str
    facts: dict[str, Any]


class State(StrEnum):
    UNFETCHED = auto()  # the axis lists it, but has not handed it over
    UNREAD = auto()
    WAITING = auto()  # for the clerk
    ACCEPTED = auto()
    REFUSED = auto()
    RECALLED = auto()
    REPLACED = auto()
    UNREADABLE = auto()
    ASIDE = auto()  # unreadable, and the clerk knows
    DOUBLE = auto()
    NOTED = auto()  # a status that was news
    IGNORED = auto()  # a status that ran backward, or about nothing of ours
    EARLY = auto()  # a recall that overtook its document


def _texts(*names: str) -> list[Column[str]]:
    return [Column(name, Text, nullable=False, default="") for name in names]


# One row for each package with bytes of its own.
inbox = Table(
    "exchange_inbox",
    office,
    Column("id", Integer, primary_key=True),
    Column("digest", Text, nullable=False, unique=True),
    Column("raw", ForeignKey(files.c.digest), index=True),  # none once it is erased
    Column("arrived_at", BigInteger, nullable=False),
    Column("times", Integer, nullable=False, default=1),
    Column("readings", Integer, nullable=False, default=0),
    Column("state", Text, nullable=False, index=True),
    Column("fault", JSON(none_as_null=True)),
    *_texts("sender", "sender_name", "document", "code", "kind", "subject", "content"),
    *_texts("own_id", "addressee"),  # the name is empty if the package is not for us
    *_texts("fingerprint", "posted"),  # of what it says; when its sender posted it
    Column("issued", Date),
    Column("due", Date),
    Column("priority", Integer, nullable=False, default=0),
    Column("answers", ForeignKey(outgoing.c.id)),
    Column("replaces", JSON, nullable=False, default=[]),
    *_texts("updates", "told", "reason", "decided_by", "recall", "recall_reason"),
    Column("signature", JSON(none_as_null=True)),  # the report on the package's own
    Column("warnings", JSON(none_as_null=True)),  # keys of what the reader has forgiven
    Column("incoming", ForeignKey(incoming.c.id), index=True),
    Index(None, "document", "sender"),
    Index(None, "recall"),
    sqlite_autoincrement=True,
)


class InboxMessage(Record, frozen=True):
    stored_in = inbox

    id: int
    digest: str
    raw: str | None
    arrived_at: int
    times: int
    readings: int
    state: str
    fault: Fault | None
    sender: str
    sender_name: str
    document: str
    code: str
    kind: str
    subject: str
    content: str
    own_id: str
    addressee: str
    fingerprint: str
    posted: str
    issued: date | None
    due: date | None
    priority: int
    answers: int | None
    replaces: list[str]  # the ids of documents
    updates: str
    told: str
    reason: str
    decided_by: str
    recall: str
    recall_reason: str
    signature: dict[str, Any] | None
    warnings: list[str] | None
    incoming: int | None


enclosures = Table(
    "exchange_enclosure",
    office,
    Column("id", Integer, primary_key=True),
    Column("package", ForeignKey(inbox.c.id), nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("report", JSON(none_as_null=True)),  # on a PDF's signatures
    sqlite_autoincrement=True,
)


class Enclosure(Record, frozen=True):
    stored_in = enclosures

    id: int
    package: int
    name: str
    file: str
    report: dict[str, Any] | None


outbox = Table(
    "exchange_outbox",
    office,
    Column("id", Integer, primary_key=True),  # the order in which they leave
    *_texts("code", "envelope", "receipt"),  # the envelope is the package without its files
    Column("files", JSON, nullable=False, default=[]),  # pairs of digest and name
    Column("paper", ForeignKey(outgoing.c.id), index=True),  # none for a status
    # Set in place of `paper` for a message of `level_messages`, whose envelope holds its files.
    Column("topic", Text, nullable=False, server_default=""),
    Column("about", ForeignKey(inbox.c.id), index=True),
    Column("owner", Text, nullable=False),
    Column("queued_at", BigInteger, nullable=False),
    Column("tried", Boolean, nullable=False, default=False),  # so the axis may have it
    Column("ended_at", BigInteger, index=True),
    Column("fault", JSON(none_as_null=True)),  # why it ended without leaving
    # The attempts that failed although the axis was reachable.
    Column("failures", Integer, nullable=False, server_default="0"),
    Column("last_failure", JSON(none_as_null=True)),
    Column("first_refused_at", BigInteger),
    Column("retry_at", BigInteger),
    # Set before it is posted to a real axis, and cleared if that has certainly not taken it.
    Column("unconfirmed", Boolean, nullable=False, server_default=false()),
    sqlite_autoincrement=True,
)


class OutboxMessage(Record, frozen=True):
    stored_in = outbox

    id: int
    code: str
    envelope: str
    receipt: str
    files: list[list[str]]
    paper: int | None
    topic: str
    about: int | None
    owner: str
    queued_at: int
    tried: bool
    ended_at: int | None
    fault: Fault | None
    failures: int
    last_failure: Fault | None
    first_refused_at: int | None
    retry_at: int | None
    unconfirmed: bool


# What has become of a paper at one body.
copies = Table(
    "exchange_copy",
    office,
    Column("id", Integer, primary_key=True),
    Column("paper", ForeignKey(outgoing.c.id), nullable=False),
    Column("package", ForeignKey(outbox.c.id), nullable=False, index=True),
    Column("lines", JSON, nullable=False),  # ids of the register's recipients that mean it
    *_texts("organ", "name", "document", "status", "reason", "recall", "recall_reason"),
    *_texts("refused_at"),  # by their clock: it tells a new refusal from the old one sent again
    # How they have answered the last update: as `recall`, 13 until they do.
    *(
        Column(value, Text, nullable=False, server_default="")
        for value in ("updated", "update_reason")
    ),
    Column("hindrance", JSON(none_as_null=True)),  # why the last package did not leave for them
    Column("heard_at", BigInteger),
    Column("replaced_by", Integer),  # the paper that was sent in its place
    Column("revoked_by", Integer),  # the paper that asks for it back
    UniqueConstraint("paper", "organ"),
    Index(None, "document"),
    sqlite_autoincrement=True,
)


class PaperCopy(Record, frozen=True):
    stored_in = copies

    id: int
    paper: int
    package: int
    lines: list[int]
    organ: str
    name: str
    document: str
    status: str
    reason: str
    recall: str
    recall_reason: str
    refused_at: str
    updated: str
    update_reason: str
    hindrance: Fault | None
    heard_at: int | None
    replaced_by: int | None
    revoked_by: int | None


# The papers that were recalled or replaced: they are owed to nobody any more.
_STOPPED = (outbox.c.fault["key"].as_string() == HELD_BACK) & ~outbox.c.tried
WITHDRAWN = (
    select(copies.c.paper)
    .join_from(copies, outbox)
    .where((copies.c.recall != "") | copies.c.replaced_by.is_not(None) | _STOPPED)
)

# At most one row.
link = Table(
    "exchange_link",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),
    Column("polled_at", BigInteger),  # none: as soon as may be
    Column("reached_at", BigInteger),
    Column("away_since", BigInteger),
    Column("fault", JSON(none_as_null=True)),
    Column("listed_at", BigInteger),
    Column("list_scheduled_at", BigInteger),
    Column("list_checked_at", BigInteger),  # when a refusal last made us ask for the list
    Column("list_fault", JSON(none_as_null=True)),
    Column("list_version", Text, nullable=False, server_default=""),  # of a folder's list
)


class LinkState(Record, frozen=True):
    stored_in = link

    id: int
    polled_at: int | None
    reached_at: int | None
    away_since: int | None
    fault: Fault | None
    listed_at: int | None
    list_scheduled_at: int | None
    list_checked_at: int | None
    list_fault: Fault | None
    list_version: str


# The bodies that the axis named when it was last asked.
listed = Table(
    "exchange_listed",
    office,
    Column("code", Text, primary_key=True),
    *_texts("name", "phone", "words"),
    Column("superior", Text, nullable=False, server_default=""),  # its name
    Column("former_code", Text, nullable=False, server_default="", index=True),
    Column("relation", Text, nullable=False, server_default="", index=True),  # a `Relation` to us
    Column("portal", Text, nullable=False, server_default=""),
    Index(None, "name"),
)


class ListedBody(Record, frozen=True):
    stored_in = listed

    code: str
    name: str
    phone: str
    words: str
    superior: str
    former_code: str
    relation: str
    portal: str


# The latest that each commune has shared. A row without totals keeps older packages out.
totals = Table(
    "exchange_totals",
    office,
    Column("code", Text, primary_key=True),
    Column("revision", BigInteger, nullable=False),
    Column("day", Date, nullable=False),
    *(Column(name, Integer) for name in ("sessions", "resolutions", "petitions", "overdue")),
)

# A package is a record of what was sent to another body, or received from one.
citizen_words.exempt(inbox, "subject", "content")
citizen_words.exempt(outbox, "envelope")
citizen_words.exempt(outbox, "topic", "files")  # like the envelope, they are the package
citizen_words.exempt(enclosures, "name")
citizen_words.masked(copies.c.paper, Whose.PAPER, "reason", "recall_reason", "update_reason")
