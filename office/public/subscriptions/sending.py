"""What the queues of invitations and of digests share."""

from math import ceil

from sqlalchemy import ColumnElement, Connection, func, select

from db.engine import write
from hub.auth.service import DAY
from hub.settings import Settings
from office.kit.jobs import Job
from office.kit.notices.sender import RETRY_INTERVAL
from office.kit.zalo.outbox import citizens_usage
from office.public.subscriptions import store
from office.public.subscriptions.tables import Channel, sent_mails


def is_due(next_at: ColumnElement[int], now: int) -> ColumnElement[bool]:
    """Return the condition that the time of the next attempt has come.

    A time far ahead was set by a clock that has since been put back.
    """
    return (next_at <= now) | (next_at > now + 2 * RETRY_INTERVAL)


def open_channels(
    connection: Connection, job: Job, zalo_share: float, mail_share: float
) -> list[Channel]:
    """Return the channels that are set up, and have not used this share of their daily limit."""
    channels = store.channels(connection, job.settings)
    allowed = ceil(job.settings.zalo_per_day * zalo_share)
    if Channel.ZALO in channels and citizens_usage(connection, job.now) >= allowed:
        channels.remove(Channel.ZALO)
    if Channel.MAIL in channels and is_mail_used_up(connection, job.settings, job.now, mail_share):
        channels.remove(Channel.MAIL)
    return channels


def is_mail_used_up(connection: Connection, settings: Settings, now: int, share: float) -> bool:
    """Return whether the mails to subscribers in the last 24 hours reach this share of the
    limit.
    """
    sent = connection.execute(select(func.count()).where(_in_last_day(now))).scalar_one()
    return sent >= ceil(settings.smtp_per_day * share)


def count_mail(job: Job) -> None:
    """Record a sent mail for the daily limit, and forget those that no longer count."""
    with write(job.office) as connection:
        connection.execute(sent_mails.delete().where(~_in_last_day(job.now)))
        connection.execute(sent_mails.insert().values(at=job.now))


def _in_last_day(now: int) -> ColumnElement[bool]:
    """Return the condition that a mail was sent in the last 24 hours.

    A time far ahead was set by a clock that has since been put back.
    """
    return (sent_mails.c.at > now - DAY) & (sent_mails.c.at < now + DAY)
