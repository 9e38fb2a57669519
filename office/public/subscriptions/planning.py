"""Decides once a day who gets a digest, and which events it covers."""

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import ColumnElement, Connection, exists, select

from db.engine import chunked, write
from hub.clock import localtime
from office.kit.database.records import fetch_all
from office.kit.jobs import Job
from office.public.subscriptions import rules, store
from office.public.subscriptions.tables import State, Subscriber, digests, subscribers
from office.public.subscriptions.timeline import Timelines, last_event, number_new_events

IS_OPEN = digests.c.state.in_([State.WAITING, State.QUEUED])


def plan_digests(job: Job) -> None:
    """Add a waiting digest for everybody who is due and has news.

    Events are matched with subscriptions without holding the database's write lock.
    """
    today = localtime(job.now).date()
    _correct_future_days(job, today)
    with job.office.connect() as connection:
        channels = store.channels(connection, job.settings)
        query = select(subscribers).where(_is_due(job.now), subscribers.c.channel.in_(channels))
        due = fetch_all(connection, Subscriber, query)
    if not due:
        return
    number_new_events(job.office, job.now)
    key, timelines = store.key_of(job.settings), Timelines(job.office, job.now)
    with job.office.connect() as connection:
        last = last_event(connection)
    for done, batch in enumerate(chunked(due)):
        job.progress(done * len(batch), len(due))
        with job.office.connect() as connection:
            followed = store.subscriptions_of(
                connection, key, [subscriber.id for subscriber in batch]
            )
        with_news = {
            subscriber.id
            for subscriber in batch
            if timelines[subscriber.language].between(
                subscriber.last_event + 1, last, followed[subscriber.id]
            )
        }
        with write(job.office) as connection:
            _record_check(connection, job.now, batch, with_news, last)


def check_again(connection: Connection, today: date) -> None:
    """Make the subscribers who have had no digest today due at once."""
    connection.execute(subscribers.update().where(_no_digest_today(today)).values(checked_on=None))


def _record_check(
    connection: Connection, now: int, batch: Sequence[Subscriber], with_news: set[int], last: int
) -> None:
    """Mark subscribers as checked today, and add a digest for each of those with news."""
    # Another worker may have served them meanwhile, or they may have stopped.
    checked = subscribers.update().where(
        subscribers.c.id.in_([subscriber.id for subscriber in batch]), _is_due(now)
    )
    checked = checked.values(checked_on=localtime(now).date())
    still_due = connection.execute(checked.returning(*subscribers.c["id", "last_event"])).all()
    waiting = {"last_event": last, "state": State.WAITING, "at": now, "next_at": 0}
    new = [
        waiting | {"subscriber": subscriber.id, "first_event": subscriber.last_event + 1}
        for subscriber in still_due
        if subscriber.id in with_news
    ]
    if new:
        connection.execute(digests.insert(), new)
    quiet = subscribers.c.id.in_(
        [subscriber.id for subscriber in still_due if subscriber.id not in with_news]
    )
    connection.execute(subscribers.update().where(quiet).values(last_event=last))


def _is_due(now: int) -> ColumnElement[bool]:
    """Return the condition that a confirmed subscriber should be checked for news now."""
    moment = localtime(now)
    unchecked = subscribers.c.checked_on.is_(None)
    has_open = exists().where(digests.c.subscriber == subscribers.c.id, IS_OPEN)
    is_time = moment.hour >= rules.DIGEST_HOUR
    due = unchecked | (subscribers.c.checked_on < moment.date()) if is_time else unchecked
    return due & _no_digest_today(moment.date()) & store.IS_CONFIRMED & ~has_open


def _no_digest_today(today: date) -> ColumnElement[bool]:
    return subscribers.c.sent_on.is_(None) | (subscribers.c.sent_on < today)


def _correct_future_days(job: Job, today: date) -> None:
    """Set stored days that lie in the future back to today.

    A clock that was a year ahead must not silence the digests for a year.
    """
    for day in subscribers.c["checked_on", "sent_on"]:
        is_ahead = day > today + timedelta(days=1)
        with job.office.connect() as connection:
            if connection.scalar(select(subscribers.c.id).where(is_ahead).limit(1)) is None:
                continue
        with write(job.office) as connection:
            connection.execute(subscribers.update().where(is_ahead).values({day: today}))
