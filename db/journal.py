"""The journal: each session's events in order, linked by a hash chain.

A declared result carries the digest of the row before it.
"""

import json
import secrets
import struct
from collections.abc import Iterable, Iterator, Sequence
from hashlib import sha256
from typing import NamedTuple

from sqlalchemy import (
    BigInteger,
    Column,
    Connection,
    Index,
    Integer,
    LargeBinary,
    Table,
    Text,
    bindparam,
    select,
    text,
)

from db import postgres
from db.tables import live

type Fields = tuple[int, int, str, str, str, bytes]  # those of an `Entry`

GENESIS = bytes(32)
SALT_BYTES = 16
_FETCH_SIZE = 500
COPY_THRESHOLD = 10  # up to this many rows, INSERT is faster than COPY
# The events that session outlines are built from (`db/summaries.py`). They have a partial index, so
# adding one needs a migration.
OUTLINE_EVENTS = (
    "name IN ('SessionPlanned', 'SittingOpened', 'SittingClosed', 'SittingAdded', 'SessionClosed', "
    "'PersonAdded', 'PersonChanged', 'ItemInserted', 'SessionCorrected', "
    "'SittingCorrected', 'PresidingHandedOver', 'SessionDeleted', "
    "'RoomAdded', 'GroupSecretaryAppointed', 'GroupRoomGivenUp')"
)

event = Table(
    "event",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("number", Integer, primary_key=True, autoincrement=False),
    Column("at", BigInteger, nullable=False),  # microseconds
    Column("actor", Text, nullable=False),
    Column("command_id", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("body", LargeBinary, nullable=False),  # the exact bytes digested
    Column("salt", LargeBinary, nullable=False),
    Column("digest", LargeBinary, nullable=False),
    Index(None, "command_id"),
    Index(
        "ix_event_telling",
        "meeting",
        "number",
        sqlite_where=text(OUTLINE_EVENTS),
        postgresql_where=text(OUTLINE_EVENTS),
    ),
    sqlite_with_rowid=False,
)


class Head(NamedTuple):
    """The end of a journal: its last event's number and digest."""

    number: int
    digest: bytes


class Entry(NamedTuple):
    """One row to append; the journal adds salt and digest."""

    number: int
    at: int
    actor: str
    command_id: str
    name: str
    body: bytes


class Row(NamedTuple):
    """A stored journal row."""

    number: int
    at: int
    actor: str
    command_id: str
    name: str
    body: bytes
    salt: bytes
    digest: bytes


class Receipt(NamedTuple):
    """The number and time of an accepted command's first event."""

    number: int
    at: int


def digest_of(previous: bytes, entry: Fields | Row, salt: bytes) -> bytes:
    """Return SHA-256(previous ‖ number ‖ at ‖ actor ‖ command_id ‖ name ‖ SHA-256(salt ‖ body)).

    Numbers are eight bytes, big-endian; texts are UTF-8 after their length in four bytes, so that
    no two different rows are ever the same bytes.
    """
    number, at, actor, command_id, name, body = entry[:6]  # hot path during replay
    actor_bytes = actor.encode()
    id_bytes = command_id.encode()
    name_bytes = name.encode()
    prefix = previous + _NUMBERS(number, at, len(actor_bytes)) + actor_bytes
    texts = _LENGTH(len(id_bytes)) + id_bytes + _LENGTH(len(name_bytes)) + name_bytes
    return sha256(prefix + texts + sha256(salt + body).digest()).digest()


_NUMBERS = struct.Struct(">QqI").pack
_LENGTH = struct.Struct(">I").pack
_SALTS = struct.Struct(f"{SALT_BYTES}s").iter_unpack


class Chain:
    """The rows of one batch, with their digests computed before they are written.

    A declared result includes the digest before it, so `head` must advance with each event.
    """

    def __init__(self, head: Head) -> None:
        self.head = self._start = head
        self.rows: list[Row] = []

    def truncate(self, length: int) -> None:
        """Discard the unwritten rows after the first `length`."""
        del self.rows[length:]
        last = self.rows[-1] if self.rows else None
        self.head = Head(last.number, last.digest) if last else self._start

    def add(self, entry: Entry) -> Head:
        """Append a row with a new salt and its digest, and return the new head."""
        self.extend((entry,))
        return self.head

    def extend(self, entries: Sequence[Fields]) -> None:
        """Append all of these rows, or none."""
        # Each call to the system gives up the interpreter lock, so take all salts at once.
        salts = _SALTS(secrets.token_bytes(SALT_BYTES * len(entries)))
        digest = self.head.digest
        rows = []
        for entry, (salt,) in zip(entries, salts, strict=True):
            digest = digest_of(digest, entry, salt)
            rows.append(Row._make((*entry, salt, digest)))
        if rows:
            self.rows += rows
            self.head = Head(rows[-1].number, digest)


_COLUMNS = ("meeting", "number", "at", "actor", "command_id", "name", "body", "salt", "digest")
_PLACEHOLDERS = {"sqlite": "?", "postgresql": "%s"}
_INSERT_SQL = {
    name: f"INSERT INTO event ({', '.join(_COLUMNS)}) VALUES ({', '.join([param] * len(_COLUMNS))})"
    for name, param in _PLACEHOLDERS.items()
}
_READ_SQL = {
    name: f"SELECT {', '.join(_COLUMNS[1:])} FROM event WHERE meeting = {param} "
    f"AND number > {param} ORDER BY number"
    for name, param in _PLACEHOLDERS.items()
}
# Runs before every batch, so it is one raw query: building it would cost more than running it. The
# command lookup omits the meeting, or SQLite would scan its rows instead of using the index.
# PostgreSQL does that too while a new journal has no statistics, unless OFFSET 0 forces one lookup
# per command.
_LOOKUP = """
    SELECT meeting, number, at, '' AS actor, '' AS command_id, digest
    FROM (SELECT * FROM event WHERE meeting = {meeting} ORDER BY number DESC LIMIT 1) AS last
    UNION ALL
    SELECT meeting, number, at, actor, command_id, digest FROM {among}
"""
_LOOKUP_SQL = {
    "sqlite": _LOOKUP.format(
        meeting=":meeting",
        among="event WHERE command_id IN (SELECT value FROM json_each(:command_ids))",
    ),
    "postgresql": _LOOKUP.format(
        meeting="%(meeting)s",
        among="json_array_elements_text(%(command_ids)s::json) AS asked, "
        "LATERAL (SELECT * FROM event WHERE command_id = asked OFFSET 0) AS found",
    ),
}


def append(connection: Connection, meeting: int, rows: Sequence[Row]) -> None:
    """Insert rows in the caller's transaction. A duplicate number raises.

    They go straight to the driver, because a burst can hold 500 ballots.
    """
    values = [(meeting, *row) for row in rows]
    if len(values) > COPY_THRESHOLD and connection.dialect.name == "postgresql":
        postgres.copy_in(connection, event, values)
    elif values:
        connection.exec_driver_sql(_INSERT_SQL[connection.dialect.name], values)


def head(connection: Connection, meeting: int) -> Head:
    """Return the last event's number and digest; an empty journal has the genesis digest."""
    return head_and_receipts(connection, meeting, ())[0]


def digest_at(connection: Connection, meeting: int, number: int) -> bytes | None:
    """Return the digest of one event, or None if the journal does not reach it."""
    query = select(event.c.digest).filter_by(meeting=meeting, number=number)
    digest: bytes | None = connection.scalar(query)
    return digest


def contains(connection: Connection, meeting: int, earlier: Head) -> bool:
    """Return whether the journal still leads through an earlier head."""
    return earlier.number == 0 or digest_at(connection, meeting, earlier.number) == earlier.digest


def head_and_receipts(
    connection: Connection, meeting: int, command_ids: Iterable[str]
) -> tuple[Head, dict[tuple[str, str], Receipt]]:
    """Return the head, and the receipts of the recorded commands by (actor, command id)."""
    query = _LOOKUP_SQL[connection.dialect.name]
    params = {"meeting": meeting, "command_ids": json.dumps(list(command_ids))}
    last = Head(0, GENESIS)
    receipts = dict[tuple[str, str], Receipt]()
    for row_meeting, number, at, actor, command_id, digest in connection.exec_driver_sql(
        query, params
    ):
        if not command_id:
            last = Head(number, digest)
        elif row_meeting == meeting:
            earlier = receipts.get((actor, command_id))
            receipts[actor, command_id] = min(earlier or Receipt(number, at), Receipt(number, at))
    return last, receipts


def read(connection: Connection, meeting: int, after: int = 0) -> Iterator[Row]:
    """Yield the rows after a number, in order.

    Uses raw SQL: SQLAlchemy's type processing would double the cost per row.
    """
    result = connection.exec_driver_sql(
        _READ_SQL[connection.dialect.name],
        (meeting, after),
        execution_options={"stream_results": True},
    )
    for chunk in result.partitions(_FETCH_SIZE):
        yield from map(Row._make, chunk)


def meeting_of(connection: Connection, command_id: str) -> int | None:
    """Return in which session a command was accepted, if it was in any."""
    query = select(event.c.meeting).where(event.c.command_id == command_id)
    meeting: int | None = connection.scalar(query)
    return meeting


def is_deleted(connection: Connection, meeting: int) -> bool:
    """Return whether a session was deleted before it opened."""
    query = select(event.c.number).filter_by(meeting=meeting, name="SessionDeleted")
    return connection.scalar(query) is not None


SESSIONS = """
    WITH RECURSIVE session(meeting) AS (
        SELECT min(meeting) FROM event WHERE meeting > :after
        UNION ALL
        SELECT (SELECT min(meeting) FROM event WHERE event.meeting > session.meeting)
        FROM session WHERE session.meeting IS NOT NULL
    )
"""
_MEETINGS = text(f"{SESSIONS} SELECT meeting FROM session WHERE meeting IS NOT NULL")
_NEWEST_EVENTS = text(f"""{SESSIONS} SELECT meeting, (
        SELECT number FROM event WHERE event.meeting = session.meeting AND name NOT IN :ignored
        ORDER BY number DESC LIMIT 1
    ) FROM session WHERE meeting IS NOT NULL
""").bindparams(bindparam("ignored", expanding=True))


def meetings(connection: Connection, after: int = 0) -> list[int]:
    """Return the session numbers above `after`, oldest first.

    The recursive query skips from one to the next; DISTINCT would read every event.
    """
    return sorted(connection.execute(_MEETINGS, {"after": after}).scalars())


def newest_events(connection: Connection, ignored: list[str]) -> dict[int, int]:
    """Return, by session, the number of its last event whose name is not in `ignored`."""
    return dict(connection.execute(_NEWEST_EVENTS, {"after": 0, "ignored": ignored}).all())
