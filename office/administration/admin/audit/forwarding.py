"""Send new entries to the collector, in a job. The log itself is the queue.

A cursor records how far it has received the log's two sources: the audit table in the `live`
database, and the change log in the `office` one.
"""

from contextlib import suppress
from datetime import timedelta

from msgspec import Struct, structs
from sqlalchemy import Connection, Engine, func, select

from db.audit import audit
from db.engine import LIVE_FILE, read_only_engine, write
from hub.auth.service import MINUTE
from hub.settings import Settings
from office.administration.admin.audit import syslog
from office.administration.admin.audit.entries import (
    AUDIT_ROWS,
    CHANGED_ROWS,
    AuditRow,
    LogEntry,
    from_audit_row,
)
from office.administration.admin.audit.names import AccountNames
from office.administration.admin.audit.queries import changed_entries
from office.administration.admin.audit.tables import syslog_cursor
from office.administration.admin.audit.tracked import TRACKED
from office.kit.connections import ServiceConnection, ServiceError, recording
from office.kit.connections.tables import connection_status
from office.kit.database.records import fetch_all
from office.kit.database.tables import changed_rows, changes
from office.kit.jobs import Job, JobKind

NAME = "syslog"
EVERY = timedelta(seconds=30)
BATCH_SIZE = 2000  # audit rows, and changes
MAX_BATCHES = 20  # in one run, so that a long history leaves the worker to other jobs
RETRY_WHEN_ASLEEP = 15 * MINUTE
MAX_DELAY = 15 * MINUTE
LONGEST_COMMIT = MINUTE


class Cursor(Struct, frozen=True):
    audit_number: int = 0
    audit_at: int = 0
    change: int = 0


def forwarding_state(live: Engine, office: Engine, settings: Settings, now: int) -> str:
    """Return "off", "failing", "behind" or "working".

    It is "behind" if an entry has waited for `MAX_DELAY`, as when no worker runs. `settings` must
    include those stored from the administrator's pages.
    """
    if not settings.syslog_host:
        return "off"
    with office.connect() as connection:
        if _last_failure(connection) is not None:
            return "failing"
    cursor = _load_cursor(live, office, settings)
    while (batch := _next_batch(live, office, cursor, now))[1] != cursor:
        entries, cursor = batch
        if entries:
            return "behind" if now - entries[0].place.at > MAX_DELAY else "working"
    return "working"


def _forward(job: Job) -> None:
    settings = job.settings
    if not settings.syslog_host:
        return
    live = read_only_engine(settings.data_dir, settings.database_url, LIVE_FILE)
    try:
        with suppress(ServiceError):  # Health shows it, and the next run tries again
            _send_batches(job, live)
    finally:
        live.dispose()


def _send_batches(job: Job, live: Engine) -> None:
    """Send up to `MAX_BATCHES` batches, and save the cursor after each."""
    settings = job.settings
    cursor = _load_cursor(live, job.office, settings)
    for done in range(MAX_BATCHES):
        job.progress(done, MAX_BATCHES)
        entries, following = _next_batch(live, job.office, cursor, job.now)
        if following == cursor:
            return
        if entries:
            with recording(job.office, NAME, job.now):
                send_entries(settings, live, entries)
        cursor = following
        _save_cursor(job, cursor)


def send_entries(settings: Settings, live: Engine, entries: list[LogEntry]) -> None:
    host, names = syslog.sender_name(settings), AccountNames(live)
    messages = [
        message
        for entry in entries
        for message in syslog.format_messages(entry, host, names.at(entry.place))
    ]
    syslog.deliver(settings, messages)


def audit_entries_after(live: Engine, number: int, now: int) -> list[LogEntry]:
    """Return the next batch of the audit table that is ready to be sent."""
    query = AUDIT_ROWS.where(audit.c.number > number).order_by(audit.c.number)
    with live.connect() as connection:
        rows = fetch_all(connection, AuditRow, query.limit(BATCH_SIZE))
        return _until_fresh_gap([from_audit_row(row) for row in rows], number, now)


def _next_batch(
    live: Engine, office: Engine, cursor: Cursor, now: int
) -> tuple[list[LogEntry], Cursor]:
    """Return the entries after a cursor, oldest first, and the cursor after them."""
    entries = audit_entries_after(live, cursor.audit_number, now)
    if entries:
        last = entries[-1].place
        cursor = structs.replace(cursor, audit_number=last.number, audit_at=last.at)
    with office.connect() as connection:
        newest = connection.scalar(select(func.max(changes.c.id))) or 0
    end = min(newest, cursor.change + BATCH_SIZE)
    tracked = CHANGED_ROWS.where(
        changes.c.id.between(cursor.change + 1, end), changed_rows.c.table_name.in_(TRACKED)
    )
    entries += changed_entries(office, tracked)
    return sorted(entries, key=lambda entry: entry.place), structs.replace(cursor, change=end)


def _until_fresh_gap(entries: list[LogEntry], last_sent: int, now: int) -> list[LogEntry]:
    """Return the entries before the first missing number that may still come.

    On PostgreSQL a meeting's writer has its own lock, so a lower number can commit later.
    """
    previous = last_sent
    for count, entry in enumerate(entries):
        if entry.place.number != previous + 1 and abs(now - entry.place.at) < LONGEST_COMMIT:
            return entries[:count]
        previous = entry.place.number
    return entries


def _load_cursor(live: Engine, office: Engine, settings: Settings) -> Cursor:
    """Return how far the collector has the log. A new collector starts at the beginning."""
    query = select(*syslog_cursor.c[Cursor.__struct_fields__])
    with office.connect() as connection:
        row = connection.execute(query.filter_by(collector=syslog.collector_name(settings))).first()
    cursor = Cursor(*row) if row else Cursor()
    with live.connect() as connection:
        at = connection.scalar(select(audit.c.at).filter_by(number=cursor.audit_number))
    # After a restore, the live database may be older than the office's and reuse numbers.
    return cursor if at == cursor.audit_at else Cursor(change=cursor.change)


def _save_cursor(job: Job, cursor: Cursor) -> None:
    collector = syslog.collector_name(job.settings)
    with write(job.office) as connection:
        connection.execute(syslog_cursor.delete().filter_by(collector=collector))
        connection.execute(
            syslog_cursor.insert().values(collector=collector, **structs.asdict(cursor))
        )


def _last_failure(connection: Connection) -> int | None:
    """Return the time of the last error if the collector is failing, and otherwise None."""
    query = select(connection_status.c.error_at).filter_by(name=NAME)
    at: int | None = connection.scalar(query.where(connection_status.c.failing_since.is_not(None)))
    return at


def _next_run(connection: Connection, settings: Settings, _now: int) -> int | None:
    """Return when to wake a sleeping council to retry, if its collector is down."""
    failed_at = _last_failure(connection) if settings.syslog_host else None
    return None if failed_at is None else failed_at + RETRY_WHEN_ASLEEP


FORWARD = JobKind("audit.forwarding", _forward, every=EVERY, next_run=_next_run)
CONNECTION = ServiceConnection(
    name=NAME,
    title="audit.connection",
    about="audit.connection_about",
    is_set_up=lambda settings: bool(settings.syslog_host),
    test=lambda _, settings: syslog.deliver(settings, ()),
)
