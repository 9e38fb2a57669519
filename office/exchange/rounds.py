"""The only job that carries packages. It runs on one worker at a time, which keeps the order."""

from __future__ import annotations

import logging
from datetime import timedelta
from tempfile import TemporaryFile
from typing import IO, TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.catalogue import text
from hub.meeting.base import SECOND, Refused
from office.documents.pipeline.erasing import HUB, discard
from office.exchange import queueing
from office.exchange.deciding import tell_progress
from office.exchange.ends.port import LISTED, Away, Rejected
from office.exchange.posting import post_all
from office.exchange.queueing import fault_of, note_link
from office.exchange.scratch import sweep
from office.exchange.tables import State, inbox, link
from office.exchange.unpacking import unpack_all
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.jobs import JobKind, Retry
from office.registers.books import count_of

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Row

    from office.exchange.ends.port import End
    from office.kit.jobs import Job

log = logging.getLogger(__name__)

MOST_WAITING = 5000  # for the clerk; further packages stay on the axis


def _round(job: Job) -> None:
    if not job.settings.exchanges or not _is_due(job):
        return
    from office.exchange.ends.opening import open_end

    if (end := open_end(job.settings)) is None:
        return
    sweep(job.settings)
    with change(job.office, HUB, job.now) as c:
        tell_progress(c)
        note_link(c.connection, polled_at=job.now)
    away = _attempt(_fetch_all, job, end)
    try:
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


def _attempt(step: Callable[[Job, End], None], job: Job, end: End) -> Refused | None:
    try:
        step(job, end)
    except (Away, Rejected, Retry) as away:
        return away
    return None


def _note_contact(job: Job, away: Refused | None) -> None:
    with write(job.office) as connection:
        since = connection.scalar(select(link.c.away_since))
        if away:
            note_link(connection, away_since=since or job.now, fault=fault_of(away))
        else:
            note_link(connection, away_since=None, fault=None, reached_at=job.now)
    if away and not since:
        log.warning("the exchange has stopped: %s", text("en", away.reason, **away.values))
    elif since and not away:  # at the same level, so whoever saw the outage sees its end
        log.warning("the exchange works again after %d s", (job.now - since) // SECOND)


def _fetch_all(job: Job, end: End) -> None:
    with job.office.connect() as connection:
        if count_of(connection, inbox, inbox.c.state == State.WAITING) >= MOST_WAITING:
            raise Away("exchange.inbox_full", limit=MOST_WAITING)
    waiting = list(dict.fromkeys(end.waiting()))
    for done, id in enumerate(waiting):
        job.progress(done, len(waiting))
        end.settle(id, "done" if _fetch(job, end, id) else "fail")
    if len(waiting) >= LISTED:  # a backlog does not wait for the next poll
        with write(job.office) as connection:
            queueing.wake(connection)


def _fetch(job: Job, end: End, id: str) -> bool:
    """Commit a package's bytes, unread. Only then may the axis forget it."""
    with TemporaryFile(dir=job.settings.data_dir) as raw:
        try:
            end.fetch(id, raw)
        except Rejected as why:
            _keep(job, f"unfetched:{id}", state=State.UNREADABLE, fault=fault_of(why))
            return False
        keep_raw(job, raw)
    return True


def keep_raw(job: Job, raw: IO[bytes]) -> None:
    digest = save_file(job.office, job.settings, raw, job.now)
    if _keep(job, digest, raw=digest, state=State.UNREAD).raw is None:
        discard(job.office, job.settings, [digest])  # an erased secret has come again


def _keep(job: Job, digest: str, **values: object) -> Row[Any]:
    again = inbox.update().filter_by(digest=digest).values(times=inbox.c.times + 1)
    new = inbox.insert().values(digest=digest, arrived_at=job.now, **values)
    with write(job.office) as connection:
        known = connection.execute(again.returning(inbox.c.raw)).first()
        return known or connection.execute(new.returning(inbox.c.raw)).one()


ROUND = JobKind(queueing.ROUND, _round, every=timedelta(seconds=10), attempts=1)
