"""The only job that carries packages. It runs on one worker at a time, which keeps the order."""

import logging
from collections.abc import Callable
from datetime import timedelta
from os import SEEK_END
from tempfile import TemporaryFile
from typing import IO

from sqlalchemy import Connection, func, select

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.changes import change
from office.kit.connections import record_error, record_success
from office.kit.database.records import fetch_first, fetch_one
from office.kit.files.content import save_file
from office.kit.files.quota import require_quota
from office.kit.jobs import Job, JobKind, Retry
from office.papers.exchange.axis_list import follow_folder, schedule_refresh
from office.papers.exchange.decisions import send_progress
from office.papers.exchange.dispatch import post_all
from office.papers.exchange.ends.port import LISTED, Away, End, Refused, Rejected
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.outbox import (
    QUEUED,
    UNCONFIRMED,
    fault_of,
    note_link,
    update_package,
    wake,
)
from office.papers.exchange.outbox import ROUND as ROUND_NAME
from office.papers.exchange.packages import unpack_all
from office.papers.exchange.scratch import sweep
from office.papers.exchange.store import find_link
from office.papers.exchange.tables import Fault, InboxMessage, State, inbox, link, outbox
from office.papers.registers.books import count_of
from office.sessions.documents.pipeline.erasure import HUB, discard

log = logging.getLogger(__name__)

SHORTEST_POLL_SECONDS = 15 * 60  # each poll of an axis starts a process
RETRY_SECONDS = 3600  # after a round that could not empty the folder
MOST_WAITING = 5000  # for the clerk; further packages stay on the axis
MOST_UNANSWERED = 3  # calls in one round, since each may last until its timeout
FETCHES_UNSEEN = 3  # failed fetches of one package, after which the clerk is shown it
PENDING = "pending:"  # with the axis's id, in place of the digest of a package not yet fetched


def _round(job: Job) -> None:
    """Fetch the waiting packages, read them, and post the outbox, if a round is due."""
    if not job.settings.exchanges or not _is_due(job):
        return
    from office.papers.exchange.ends.factory import open_end
    from office.papers.exchange.ends.folder import FolderEnd

    if (end := open_end(job.settings)) is None:
        return
    sweep(job.settings)
    with change(job.office, HUB, job.now) as tx:
        send_progress(tx)
        note_link(tx.connection, polled_at=job.now)
    away = _attempt(_fetch_all, job, end)
    try:
        if isinstance(end, FolderEnd):  # after the fetch, so the list has every sender
            follow_folder(job, end)
        unpack_all(job)
    finally:
        _note_contact(job, _attempt(post_all, job, end) or away)


def _is_due(job: Job) -> bool:
    """Return whether the poll interval has passed, or the last round was cut short."""
    with job.office.connect() as connection:
        last = find_link(connection)
    if not (last and last.polled_at) or (last.polled_at != last.reached_at and not last.fault):
        return True
    return not 0 <= job.now - last.polled_at < job.settings.exchange_poll_seconds * SECOND


def _next_round(connection: Connection, settings: Settings, now: int) -> int | None:
    """Return when a sleeping council must make its next round, or None if it need not.

    A package in the council's folder wakes it anyway.
    """
    if not settings.exchanges:
        return None
    last = find_link(connection)
    if not (last and last.polled_at):
        return now
    leaves_at = select(func.min(func.coalesce(outbox.c.retry_at, 0))).where(QUEUED, ~UNCONFIRMED)
    times = [connection.scalar(leaves_at)]
    if settings.exchange_url:
        seconds = max(settings.exchange_poll_seconds, SHORTEST_POLL_SECONDS)
        times.append(last.polled_at + seconds * SECOND)
    elif last.polled_at != last.reached_at:
        times.append(last.polled_at + RETRY_SECONDS * SECOND)
    return min((at for at in times if at is not None), default=None)


def _attempt(step: Callable[[Job, End], None], job: Job, end: End) -> UserError | None:
    """Run a step, and return the error if the axis or a service could not be used."""
    try:
        step(job, end)
    except (Away, Rejected, Retry) as away:
        return away
    return None


def _note_contact(job: Job, away: UserError | None) -> None:
    """Record whether the axis was reached, and log the start and the end of an outage."""
    if away:
        record_error(job.office, "exchange", job.now, away)
    else:
        record_success(job.office, "exchange", job.now)
    with write(job.office) as connection:
        since = connection.scalar(select(link.c.away_since))
        if away:
            note_link(connection, away_since=since or job.now, fault=fault_of(away))
        else:
            note_link(connection, away_since=None, fault=None, reached_at=job.now)
        if not away and job.settings.exchange_url:
            schedule_refresh(connection, job.now)
    if away and not since:
        log.warning("the exchange has stopped: %s", text("en", away.reason, **away.values))
    elif since and not away:  # at the same level, so whoever saw the outage sees its end
        log.warning("the exchange works again after %d s", (job.now - since) // SECOND)


def _fetch_all(job: Job, end: End) -> None:
    """Fetch the packages that wait on the axis, those that have failed before last."""
    with job.office.connect() as connection:
        if count_of(connection, inbox, inbox.c.state == State.WAITING) >= MOST_WAITING:
            raise Away("exchange.inbox_full", limit=MOST_WAITING)
        directory = Directory(connection, localtime(job.now).date())
        pending = select(inbox.c.digest, inbox.c.times).where(
            inbox.c.state.in_((State.UNFETCHED, State.UNREADABLE, State.ASIDE)),
            inbox.c.digest.startswith(PENDING),
        )
        failures = {row.digest: row.times for row in connection.execute(pending)}
    listed = dict.fromkeys(end.waiting(directory.codes_of(job.settings.exchange_organ_id)))
    waiting = sorted(listed, key=lambda id: failures.get(PENDING + id, 0))
    unanswered = 0
    for done, id in enumerate(waiting):
        job.progress(done, len(waiting))
        try:
            end.settle(id, "done" if _fetch(job, end, id) else "fail")
        except Refused, Rejected:
            pass  # it stays on the axis's list for the next round
        except Away:
            unanswered += 1
            if unanswered == MOST_UNANSWERED:
                raise
            end.probe()
        if (done + 1) % LISTED == 0 and _wake_for_backlog(job):
            return


def _wake_for_backlog(job: Job) -> bool:
    """Make another round due at once if packages are unread, and return whether any are."""
    with write(job.office) as connection:
        if unread := count_of(connection, inbox, inbox.c.state == State.UNREAD):
            wake(connection)
    return bool(unread)


def _fetch(job: Job, end: End, id: str) -> bool:
    """Store a package's bytes, unread, and return whether that worked.

    The axis may forget the package only after they are committed.
    """
    with TemporaryFile(dir=job.settings.data_dir) as raw:
        try:
            end.fetch(id, raw)
        except Rejected as error:
            _enter_package(job, f"unfetched:{id}", state=State.UNREADABLE, fault=fault_of(error))
            fetched = False
        except Away as error:
            if _note_pending(job, id, error) != State.ASIDE:
                raise
            return False
        else:
            require_quota(job.settings, raw.seek(0, SEEK_END))  # it stays on the axis
            keep_raw(job, raw)
            fetched = True
    with write(job.office) as connection:
        connection.execute(inbox.delete().filter_by(digest=PENDING + id))
    return fetched


def _note_pending(job: Job, id: str, error: Away) -> State:
    """Count a failed fetch, and return the package's state.

    After a few the clerk is shown it. Only the clerk gives it up, by setting it aside.
    """
    package = _enter_package(job, PENDING + id, state=State.UNFETCHED)
    with write(job.office) as connection:
        update_package(connection, package.id, fault=fault_of(error))
        if package.state == State.UNFETCHED and package.times >= FETCHES_UNSEEN:
            update_package(connection, package.id, state=State.UNREADABLE)
    return State(package.state)


def keep_raw(job: Job, raw: IO[bytes]) -> None:
    """Store a package's bytes, and enter it in the inbox as unread."""
    digest = save_file(job.office, job.settings, raw, job.now)
    if _enter_package(job, digest, raw=digest, state=State.UNREAD).raw is None:
        discard(job.office, job.settings, [digest])  # an erased secret has come again


def _enter_package(
    job: Job, digest: str, state: State, *, raw: str | None = None, fault: Fault | None = None
) -> InboxMessage:
    """Enter a package in the inbox, or count it once more if its digest is already there."""
    again = inbox.update().filter_by(digest=digest).values(times=inbox.c.times + 1)
    new = inbox.insert().values(
        digest=digest, arrived_at=job.now, state=state, raw=raw, fault=fault
    )
    with write(job.office) as connection:
        existing = fetch_first(connection, InboxMessage, again.returning(inbox))
        return existing or fetch_one(connection, InboxMessage, new.returning(inbox))


ROUND = JobKind(
    ROUND_NAME,
    _round,
    every=timedelta(seconds=10),
    attempts=1,
    module="exchange",
    next_run=_next_round,
)
