"""Sends the waiting digests, each composed from what is public when it leaves.

A subscriber's `last_event` moves on only when a digest has arrived, so the next one makes up for
a failure. Nobody has two open digests, so an outage does not end in a pile of them.
"""

from collections.abc import Sequence
from time import monotonic

from sqlalchemy import Connection, select

from db.engine import write
from hub.clock import localtime
from hub.errors import UserError
from office.kit.database.records import fetch_all, fetch_first
from office.kit.jobs import Job, Retry
from office.kit.notices.sender import OUTAGES, RETRY_INTERVAL, RETRY_PERIOD
from office.kit.zalo.outbox import delivery_of, send_to_citizen
from office.public.publishing.editions import stamp
from office.public.publishing.hold import is_held
from office.public.subscriptions import mail, rules, store
from office.public.subscriptions.events import Event
from office.public.subscriptions.sending import is_due, open_channels
from office.public.subscriptions.tables import (
    Channel,
    Digest,
    State,
    Subscriber,
    digests,
    subscribers,
)
from office.public.subscriptions.timeline import Timelines

BATCH_SECONDS = 30  # then other jobs get their turn, and what is public is read again


class Batch:
    """One run of sending digests. It stops using a channel whose server is unreachable."""

    def __init__(self, job: Job) -> None:
        self._job = job
        self._timelines = Timelines(job.office, job.now)
        self._halted: set[Channel] = set()
        self.used_zalo = False

    def send(self) -> bool:
        """Send due digests until time is up or what is public changes.

        Return whether more may be due.
        """
        job, deadline = self._job, monotonic() + BATCH_SECONDS
        with job.office.connect() as connection:
            if is_held(connection):
                return False
            published = stamp(connection, job.now)
        while monotonic() < deadline:
            job.progress(0, 1)
            with job.office.connect() as connection:
                if stamp(connection, job.now) != published:
                    break
                digest = self._next(connection)
            if digest is None:
                return False
            self._send(digest)
        return not self._halted

    def _next(self, connection: Connection) -> Digest | None:
        shares = rules.DIGEST_SHARE, rules.DIGEST_MAIL_SHARE
        channels = set(open_channels(connection, self._job, *shares)) - self._halted
        due = select(digests).join(subscribers).where(subscribers.c.channel.in_(channels))
        due = due.where(digests.c.next_at >= 0, is_due(digests.c.next_at, self._job.now))
        return fetch_first(
            connection, Digest, due.order_by(digests.c.next_at, digests.c.id).limit(1)
        )

    def _send(self, digest: Digest) -> None:
        """Compose a digest, and mail it or queue it for Zalo. Drop it if it has no event left."""
        job, key = self._job, store.key_of(self._job.settings)
        with job.office.connect() as connection:
            subscriber = store.get(connection, digest.subscriber)
            followed = store.subscriptions_of(connection, key, [digest.subscriber])
        if subscriber is None:
            return
        timeline = self._timelines[subscriber.language]
        events = timeline.between(digest.first_event, digest.last_event, followed[subscriber.id])
        # The lease makes other workers skip it. It is also the time of the next attempt.
        lease = digests.update().filter_by(id=digest.id, next_at=digest.next_at)
        with write(job.office) as connection:
            if not connection.execute(lease.values(next_at=job.now + RETRY_INTERVAL)).rowcount:
                return
            if not events:  # withdrawn, or no longer followed
                connection.execute(digests.delete().filter_by(id=digest.id))
            elif subscriber.channel == Channel.ZALO:
                _queue_for_zalo(connection, digest, store.path_of(key, subscriber))
                self.used_zalo = True
        if events and subscriber.channel == Channel.MAIL:
            self._mail(digest, subscriber, events)

    def _mail(self, digest: Digest, subscriber: Subscriber, events: Sequence[Event]) -> None:
        """Mail a digest and record the result. After a passing failure it stays for another try."""
        job = self._job
        sent_at: int | None = job.now
        try:
            mail.send_digest(job, store.key_of(job.settings), subscriber, digest.id, events)
        except UserError as error:
            if error.reason in OUTAGES:
                self._halted.add(Channel.MAIL)
                return
            if isinstance(error, Retry) and job.now < digest.at + RETRY_PERIOD:
                return
            sent_at = None
        with write(job.office) as connection:
            _close(connection, digest, sent_at)


def settle_zalo(job: Job) -> None:
    """Close the digests that have left Zalo's queue."""
    with job.office.connect() as connection:
        queued = fetch_all(connection, Digest, select(digests).filter_by(state=State.QUEUED))
        deliveries = [
            (digest, delivery_of(connection, *_zalo_names(digest), job.now)) for digest in queued
        ]
    for digest, delivery in deliveries:
        if not delivery.is_pending:
            with write(job.office) as connection:
                _close(connection, digest, delivery.sent_at)


def _zalo_names(digest: Digest) -> tuple[str, str]:
    return store.zalo_recipient(digest.subscriber), f"digest {digest.id}"


def _queue_for_zalo(connection: Connection, digest: Digest, private_page: str) -> None:
    recipient, occasion = _zalo_names(digest)
    if send_to_citizen(connection, recipient, f"{private_page}/{digest.id}", occasion):
        queued = digests.update().filter_by(id=digest.id)
        connection.execute(queued.values(state=State.QUEUED, next_at=None))
    else:
        _close(connection, digest, None)


def _close(connection: Connection, digest: Digest, sent_at: int | None) -> None:
    """Record that a digest was sent at `sent_at`, or that it has failed if that is None."""
    state = State.FAILED if sent_at is None else State.SENT
    closed = digests.update().filter_by(id=digest.id, state=digest.state)
    if not connection.execute(closed.values(state=state, next_at=None)).rowcount:
        return
    if sent_at is None:
        store.update(connection, digest.subscriber, failures=subscribers.c.failures + 1)
        return
    day = localtime(sent_at).date()
    store.update(
        connection, digest.subscriber, last_event=digest.last_event, sent_on=day, failures=0
    )
