"""The background work: invitations, digests and the erasure of what has expired."""

from contextlib import suppress
from datetime import timedelta

from sqlalchemy import Connection, func, select

from db.engine import chunked, write
from hub.auth.service import DAY, MINUTE
from hub.errors import UserError
from hub.settings import Settings
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import microseconds, run_again
from office.public.subscriptions import rules, store
from office.public.subscriptions.delivery import Batch, settle_zalo
from office.public.subscriptions.invitations import send_invitations
from office.public.subscriptions.planning import IS_OPEN, plan_digests
from office.public.subscriptions.tables import digests, subscribers, subscriptions

CLEAN_UP_PERIOD = timedelta(hours=6)


def invite_soon(connection: Connection) -> None:
    with suppress(UserError):  # if the job queue is full, the periodic job sends it
        enqueue(connection, INVITE)


def _invite(job: Job) -> None:
    if send_invitations(job):
        run_again(job, 0)


def _send(job: Job) -> None:
    more_invitations = send_invitations(job)
    settle_zalo(job)
    plan_digests(job)
    batch = Batch(job)
    if batch.send() or more_invitations:
        run_again(job, 0)
    if batch.used_zalo:  # so that the clerk soon sees them as sent
        run_again(job, MINUTE // 2)


def _next_message(connection: Connection, settings: Settings, _now: int) -> int | None:
    """Return when the next invitation or digest is due, or None if none waits.

    This tells an idle council's process when to wake. It needs no time for planning new digests,
    since it wakes at that hour anyway.
    """
    reachable = subscribers.c.channel.in_(store.channels(connection, settings))
    invitation = select(func.min(subscribers.c.invite_at))
    digest = select(func.min(digests.c.next_at)).join_from(digests, subscribers)
    times = (connection.scalar(query.where(reachable)) for query in (invitation, digest))
    return min((at for at in times if at is not None), default=None)


def _clean_up(job: Job) -> None:
    """Erase expired requests, unreachable subscribers and old digests."""
    with write(job.office) as connection:
        expired = store.expire_requests(connection, job.now)
        for ids in chunked(expired):
            store.erase(connection, ids)
    old = select(digests.c.id).where(digests.c.at < job.now - rules.DIGEST_DAYS * DAY, ~IS_OPEN)
    with job.office.connect() as connection:
        old_ids = connection.scalars(old).all()
    for ids in chunked(old_ids):
        with write(job.office) as connection:
            connection.execute(digests.delete().where(digests.c.id.in_(ids)))


def _next_expiry(connection: Connection, _settings: Settings, _now: int) -> int | None:
    """Return when the clean-up has to run for the oldest unconfirmed request.

    It waits one more period, as a running hub may, so that one wake erases many requests.
    """
    oldest = connection.scalar(select(func.min(subscriptions.c.at)).where(store.PENDING))
    kept = rules.UNCONFIRMED_DAYS * DAY + microseconds(CLEAN_UP_PERIOD)
    return None if oldest is None else oldest + kept


INVITE = JobKind("subscriptions.inviting", _invite, quiet=True)
SEND = JobKind("subscriptions.sending", _send, every=timedelta(minutes=10), next_run=_next_message)
CLEAN_UP = JobKind(
    "subscriptions.cleaning", _clean_up, every=CLEAN_UP_PERIOD, deletes=True, next_run=_next_expiry
)
