"""Sends the first message to an address, with the link that confirms its subscriptions."""

from sqlalchemy import Connection, select

from db.engine import write
from hub.errors import UserError
from office.kit.database.records import fetch_first
from office.kit.jobs import Job, Retry
from office.kit.notices.sender import RETRY_INTERVAL, UNREACHABLE
from office.kit.zalo.outbox import send_to_citizen
from office.public.subscriptions import mail, rules, store
from office.public.subscriptions.sending import is_due, open_channels
from office.public.subscriptions.tables import Channel, Subscriber, subscribers
from office.public.subscriptions.timeline import last_event, number_new_events

BATCH = 20  # sent well within `RETRY_INTERVAL`, after which another worker may take one over


def send_invitations(job: Job) -> bool:
    """Send a batch of invitations, and return whether more may be due.

    Subscribers are told of the public events that are numbered after they confirm. So before the
    first one can confirm, all past events are numbered, or they would be mailed as news.
    """
    with job.office.connect() as connection:
        if _next(connection, job) is None:
            return False
        confirmed = connection.scalar(select(subscribers.c.id).where(store.IS_CONFIRMED).limit(1))
        is_first = confirmed is None or not last_event(connection)
    if is_first:
        number_new_events(job.office, job.now)
    halted: list[Channel] = []
    for done in range(BATCH):
        job.progress(done, BATCH)
        with write(job.office) as connection:
            subscriber = _next(connection, job, *halted)
            if subscriber is None:
                return False
            _claim(connection, job, subscriber)
        if subscriber.channel == Channel.MAIL and not _mail(job, subscriber):
            halted.append(Channel.MAIL)
    return not halted


def _next(connection: Connection, job: Job, *halted: Channel) -> Subscriber | None:
    """Return the first subscriber whose invitation is due on a channel that can still send."""
    shares = rules.INVITATION_SHARE, rules.INVITATION_MAIL_SHARE
    channels = set(open_channels(connection, job, *shares)) - set(halted)
    due = select(subscribers).where(
        is_due(subscribers.c.invite_at, job.now), subscribers.c.channel.in_(channels)
    )
    return fetch_first(connection, Subscriber, due.order_by(subscribers.c.invite_at).limit(1))


def _claim(connection: Connection, job: Job, subscriber: Subscriber) -> None:
    """Take an invitation, so that other workers skip it.

    A Zalo message is handed to Zalo's own queue. Otherwise the next attempt is put off by
    `RETRY_INTERVAL`, in case this one fails.
    """
    is_queued = subscriber.channel == Channel.ZALO and send_to_citizen(
        connection,
        store.zalo_recipient(subscriber.id),
        store.path_of(store.key_of(job.settings), subscriber),
        f"invitation {subscriber.invited_at}",
    )
    store.update(
        connection, subscriber.id, invite_at=None if is_queued else job.now + RETRY_INTERVAL
    )


def _mail(job: Job, subscriber: Subscriber) -> bool:
    """Mail an invitation and record the result. Return whether the mail server works."""
    failures = subscriber.failures
    try:
        mail.send_invitation(job, store.key_of(job.settings), subscriber)
    except Retry as error:
        return error.reason != UNREACHABLE
    except UserError:
        failures = max(failures, 1)
    with write(job.office) as connection:
        store.update(connection, subscriber.id, invite_at=None, failures=failures)
    return True
