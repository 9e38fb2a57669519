"""Read the audit log from both databases, newest first."""

from collections.abc import Collection, Iterator
from heapq import merge
from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Engine, Select, literal, select, tuple_

from db.audit import audit
from hub.auth.audit import AuditAction
from office.administration.admin.audit.entries import (
    AUDIT_ROW,
    AUDIT_ROWS,
    CHANGED_ROWS,
    AttributedRow,
    AuditRow,
    LogEntry,
    Position,
    from_audit_row,
    from_changed_row,
)
from office.administration.admin.audit.names import ColumnHistory
from office.administration.admin.audit.tracked import ROSTER_DETAILS, TRACKED
from office.kit.database.records import fetch_all
from office.kit.database.tables import changed_rows, changes
from office.kit.formats import parse_id
from office.kit.periods import Period
from office.kit.rights.tables import mandates

BATCH_SIZE = 1000


class LogFilter(Struct, frozen=True, kw_only=True):
    person: str = ""  # the actor or the subject
    period: Period = Period()
    actions: Collection[str] | None = None
    before: Position | None = None


def read_log(live: Engine, office: Engine | None, wanted: LogFilter) -> Iterator[LogEntry]:
    """Yield the matching entries. No connection stays open between batches."""
    sources = _audit_entries(live, wanted), _office_entries(office, wanted) if office else ()
    return merge(*sources, key=lambda entry: entry.place, reverse=True)


def find_position(live: Engine, office: Engine | None, entry_id: str) -> Position | None:
    raw_number, is_change, raw_position = entry_id.partition(".")
    if not (number := parse_id(raw_number)):
        return None
    engine, query, position = (
        (office, select(changes.c.at).filter_by(id=number), parse_id(raw_position))
        if is_change
        else (live, select(audit.c.at).filter_by(number=number), AUDIT_ROW)
    )
    if engine is None:
        return None
    with engine.connect() as connection:
        at = connection.scalar(query)
    return None if at is None else Position(at, number, position)


def changed_entries(office: Engine, query: Select[Any]) -> list[LogEntry]:
    with office.connect() as connection:
        rows = fetch_all(connection, AttributedRow, query)
    entries = list(filter(None, map(from_changed_row, rows)))
    if not any(entry.action == ROSTER_DETAILS for entry in entries):
        return entries
    holders = ColumnHistory(office, mandates, "person")
    return [
        replace(entry, subject=holders.at(int(entry.subject), entry.place))
        if entry.action == ROSTER_DETAILS
        else entry
        for entry in entries
    ]


def _audit_entries(live: Engine, wanted: LogFilter) -> Iterator[LogEntry]:
    query = AUDIT_ROWS.where(*wanted.period.conditions(audit.c.at))
    if wanted.person:
        named = audit.c.detail.contains(f':"{wanted.person}"', autoescape=True)
        query = query.where(
            (audit.c.actor == wanted.person)
            | (audit.c.subject == wanted.person)
            | (audit.c.act.in_((AuditAction.DEVICE_BOUND, AuditAction.DEVICE_ENROLLED)) & named)
        )
    if wanted.actions is not None:
        # `from_audit_row` reads some rows of these two as other actions.
        stored = [*wanted.actions, AuditAction.ADMINISTERED, AuditAction.REVOKED]
        query = query.where(audit.c.act.in_(stored))
    query = query.order_by(audit.c.at.desc(), audit.c.number.desc()).limit(BATCH_SIZE)
    before = wanted.before
    while True:
        batch = query
        if before:  # `at` by itself lets the database use its index
            place = tuple_(audit.c.at, audit.c.number, literal(AUDIT_ROW))
            batch = query.where(audit.c.at <= before.at, place < tuple(before))
        with live.connect() as connection:
            entries = [from_audit_row(row) for row in fetch_all(connection, AuditRow, batch)]
        yield from (
            entry for entry in entries if wanted.actions is None or entry.action in wanted.actions
        )
        if len(entries) < BATCH_SIZE:
            return
        before = entries[-1].place


def _office_entries(office: Engine, wanted: LogFilter) -> Iterator[LogEntry]:
    """Yield the matching changes of tracked office tables, newest first.

    They are read at once, since they are few and the change log has no index by time.
    """
    tables = [name for name in TRACKED if wanted.actions is None or name in wanted.actions]
    place = changes.c.at, changed_rows.c.change, changed_rows.c.position
    query = CHANGED_ROWS.where(
        changed_rows.c.table_name.in_(tables), *wanted.period.conditions(changes.c.at)
    ).order_by(*(column.desc() for column in place))
    if wanted.before:
        query = query.where(tuple_(*place) < tuple(wanted.before))
    for entry in changed_entries(office, query):
        values = (value for change in entry.changes for value in (change.before, change.after))
        if not wanted.person or wanted.person in (entry.actor, entry.subject, *values):
            yield entry
