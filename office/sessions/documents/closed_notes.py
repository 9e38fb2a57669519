"""Stores in the office's database which documents of a session are closed to whom.

The portal and the workers load no session, and the hub keeps only a few. An audience is the people
who missed the same closed periods. The rows are a copy, which the journal can always give again.
"""

from collections.abc import Container, Iterator
from typing import Any, NamedTuple

from msgspec import json
from sqlalchemy import Connection, Engine, select

from db import journal
from db.engine import write
from hub.batch import EMPTY_CHECKPOINT, BrokenJournal, NewerJournal, replay_rows
from hub.meeting.sitting.closed import PrivacyDecided
from hub.meeting.sitting.closed_business import (
    ClosedBusiness,
    closed_business,
    every_period,
    heard_now,
    missed_by,
)
from hub.meeting.sitting.session import SittingOpened
from hub.meeting.state.meeting import Meeting
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import SessionArgs
from office.sessions.documents.closed import PUBLIC
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.tables import (
    closed_audiences,
    closed_heads,
    closed_items,
)

_COLUMNS = (
    (closed_items, ("audience", "item", "since", "until")),
    (closed_audiences, ("person", "audience")),
)


class _Rows(NamedTuple):
    items: set[tuple[Any, ...]]
    audiences: set[tuple[Any, ...]]


def note(office: Engine, session: int, meeting: Meeting) -> None:
    """Store a session's closed business. It takes the write lock only if that has changed."""
    rows = _rows_of(meeting)
    with office.connect() as connection:
        if _stored(connection, session) == rows:
            return
    with change(office, HUB, meeting.hours.of(meeting.at)) as tx:
        _store(tx, session, rows)


def queue_catch_up(office: Engine, journals: Engine, loaded: Container[int]) -> None:
    """Have the sessions replayed that sat in private, and have grown since their last replay.

    They may come from an earlier release or an archive, or from a hub that stopped before a note.
    """
    with journals.connect() as connection:
        unloaded = (number for number in _ever_private(connection) if number not in loaded)
        heads = {number: journal.head(connection, number).number for number in unloaded}
    with office.connect() as connection:
        behind = heads.items() - set(map(tuple, connection.execute(select(closed_heads))))
    if behind:
        with write(office) as connection:
            for session, _ in sorted(behind, reverse=True):
                enqueue(connection, CATCH_UP, SessionArgs(session))


def _ever_private(connection: Connection) -> set[int]:
    event = journal.event.c
    kinds = PrivacyDecided, SittingOpened
    query = select(event.meeting, event.body).where(event.name.in_([k.__name__ for k in kinds]))
    rows = connection.execute(query)
    return {session for session, body in rows if json.decode(body).get("closed")}


def _catch_up(job: Job[SessionArgs]) -> None:
    session = job.args.session
    try:
        with read_live(job.settings) as journals:
            replayed, _ = replay_rows(session, EMPTY_CHECKPOINT, journal.read(journals, session))
    except BrokenJournal, NewerJournal:
        return  # whoever opens the session is told
    rows = _rows_of(replayed.meeting)
    with change(job.office, HUB, job.now) as tx:
        with read_live(job.settings) as journals:
            if journal.head(journals, session) != replayed.head:
                return  # a hub has loaded it meanwhile, and its note is newer
        _store(tx, session, rows)
        tx.connection.execute(closed_heads.delete().filter_by(session=session))
        tx.connection.execute(
            closed_heads.insert(), {"session": session, "number": replayed.head.number}
        )


def _rows_of(meeting: Meeting) -> _Rows:
    """Return the rows that say which of a meeting's documents are closed to whom."""
    if not meeting.privacy.veils:
        return _Rows(set(), set())
    numbers = {every_period(meeting): PUBLIC}
    people = {
        (person, numbers.setdefault(missed_by(meeting, person), len(numbers)))
        for person in meeting.people
    }
    items = {
        (audience, *row)
        for missed, audience in numbers.items()
        for row in _spans(meeting, closed_business(meeting, missed), is_outside=bool(missed))
    }
    return _Rows(items, {row for row in people if row[1] != PUBLIC})


def _spans(
    meeting: Meeting, closed: ClosedBusiness, *, is_outside: bool
) -> Iterator[tuple[str, int, int | None]]:
    always = closed.items.keys() | (heard_now(meeting) if is_outside else frozenset())
    yield from ((item, 0, None) for item in always)
    spans = {
        (item, time.since): time.until
        for time in closed.times
        for item in {"", *meeting.items} - always - time.opened
    }
    yield from ((item, since, until) for (item, since), until in spans.items())


def _stored(connection: Connection, session: int) -> _Rows:
    queries = (select(*table.c[names]).filter_by(session=session) for table, names in _COLUMNS)
    return _Rows(*(set(map(tuple, connection.execute(query))) for query in queries))


def _store(tx: Change, session: int, rows: _Rows) -> None:
    connection = tx.connection
    for (table, names), own in zip(_COLUMNS, rows, strict=True):
        connection.execute(table.delete().filter_by(session=session))
        if values := [dict(zip(names, row, strict=True), session=session) for row in own]:
            connection.execute(table.insert(), values)
    tx.touch(closed_items)


CATCH_UP = JobKind("documents.noting_closed", _catch_up, args=SessionArgs, quiet=True)
