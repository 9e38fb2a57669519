"""The only job that carries packages. It runs on one worker at a time, which keeps the order."""

from __future__ import annotations

import logging
from datetime import timedelta
from os import SEEK_END
from tempfile import TemporaryFile
from typing import IO, TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import SECOND
from office.documents.pipeline.erasure import HUB, discard
from office.exchange import outbox
from office.exchange.axis_list import follow_folder, schedule_refresh
from office.exchange.decisions import send_progress
from office.exchange.dispatch import post_all
from office.exchange.ends.port import LISTED, Away, Refused, Rejected
from office.exchange.next_round import next_round
from office.exchange.organs.directory import Directory
from office.exchange.outbox import fault_of, note_link
from office.exchange.packages import unpack_all
from office.exchange.scratch import sweep
from office.exchange.tables import State, inbox, link
from office.kit.changes import change
from office.kit.connections import record_error, record_success
from office.kit.files.content import save_file
from office.kit.files.quota import require_quota
from office.kit.jobs import JobKind, Retry
from office.registers.books import count_of

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Row

    from hub.errors import UserError
    from office.exchange.ends.port import End
    from office.kit.jobs import Job

log = logging.getLogger(__name__)

MOST_WAITING = 5000  # for the clerk; further packages stay on the axis
MOST_UNANSWERED = 3  # calls in one round, since each may last until its timeout
FETCHES_UNSEEN = 3  # failed fetches of one package, after which the clerk is shown it
PENDING = "pending:"  # with the axis's id, in place of the digest of a package not yet fetched


def _round(job: Job) -> None:
    if not job.settings.exchanges or not _is_due(job):
        return
    from office.exchange.ends.factory import open_end
    from office.exchange.ends.folder import FolderEnd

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
    """A round that was cut short is made up for at once."""
    with job.office.connect() as connection:
        last = connection.execute(select(link)).first()
    if not (last and last.polled_at) or (last.polled_at != last.reached_at and not last.fault):
        return True
    return not 0 <= job.now - last.polled_at < job.settings.exchange_poll_seconds * SECOND


def _attempt(step: Callable[[Job, End], None], job: Job, end: End) -> UserError | None:
    try:
        step(job, end)
    except (Away, Rejected, Retry) as away:
        return away
    return None


def _note_contact(job: Job, away: UserError | None) -> None:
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
        except (Refused, Rejected):
            pass  # it stays on the axis's list for the next round
        except Away:
            unanswered += 1
            if unanswered == MOST_UNANSWERED:
                raise
            end.probe()
        if (done + 1) % LISTED == 0 and _wake_for_backlog(job):
            return


def _wake_for_backlog(job: Job) -> bool:
    """Leave the rest to a round that follows at once, unless all so far were repeats."""
    with write(job.office) as connection:
        if unread := count_of(connection, inbox, inbox.c.state == State.UNREAD):
            outbox.wake(connection)
    return bool(unread)


def _fetch(job: Job, end: End, id: str) -> bool:
    """Commit a package's bytes, unread. Only then may the axis forget it."""
    with TemporaryFile(dir=job.settings.data_dir) as raw:
        try:
            end.fetch(id, raw)
        except Rejected as error:
            _keep(job, f"unfetched:{id}", state=State.UNREADABLE, fault=fault_of(error))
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
    """Count a failed fetch. Only the clerk gives a package up, by setting it aside."""
    package = _keep(job, PENDING + id, state=State.UNFETCHED)
    with write(job.office) as connection:
        outbox.mark(connection, package.id, fault=fault_of(error))
        if package.state == State.UNFETCHED and package.times >= FETCHES_UNSEEN:
            outbox.mark(connection, package.id, state=State.UNREADABLE)
    return State(package.state)


def keep_raw(job: Job, raw: IO[bytes]) -> None:
    digest = save_file(job.office, job.settings, raw, job.now)
    if _keep(job, digest, raw=digest, state=State.UNREAD).raw is None:
        discard(job.office, job.settings, [digest])  # an erased secret has come again


def _keep(job: Job, digest: str, **values: object) -> Row[Any]:
    again = inbox.update().filter_by(digest=digest).values(times=inbox.c.times + 1)
    new = inbox.insert().values(digest=digest, arrived_at=job.now, **values)
    with write(job.office) as connection:
        existing = connection.execute(again.returning(inbox)).first()
        return existing or connection.execute(new.returning(inbox)).one()


ROUND = JobKind(
    outbox.ROUND,
    _round,
    every=timedelta(seconds=10),
    attempts=1,
    module="exchange",
    next_run=next_round,
)
