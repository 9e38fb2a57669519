"""Queues Zalo messages in the caller's transaction. A message has a link, and no free text.

An unconfirmed message was posted, but Zalo's answer is missing.
"""

import secrets
from datetime import timedelta
from typing import NamedTuple

from sqlalchemy import Connection, case, func, select

from db.engine import write
from hub.auth.service import DAY, MINUTE
from hub.clock import localtime
from office.kit.database.records import fetch_first
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs import tables as job_tables
from office.kit.jobs.queue import queue_time
from office.kit.zalo.consent import address_recipient, get_consent
from office.kit.zalo.tables import State, ZaloMessage, messages

MAX_WAITING = 20_000  # for citizens, and as many for everybody else
IN_FLIGHT = 5 * MINUTE  # a younger unconfirmed message may still get its answer


class Delivery(NamedTuple):
    is_pending: bool
    sent_at: int | None  # set if Zalo has the message, or may have it


def send_to_citizen(connection: Connection, recipient: str, path: str, occasion: str) -> bool:
    """Queue a link to a page of the portal, once for each recipient and `occasion`.

    Return False if the recipient has not agreed, it was queued before, or the queue is full.
    """
    return queue_message(connection, recipient, path, occasion, on_portal=True)


def delivery_of(connection: Connection, recipient: str, occasion: str, now: int) -> Delivery:
    query = select(messages).filter_by(occasion=occasion, recipient=recipient)
    message = fetch_first(connection, ZaloMessage, query)
    if message is None or message.state not in (State.SENT, State.UNCONFIRMED):
        return Delivery(message is not None and message.state == State.WAITING, None)
    if message.state == State.SENT:
        return Delivery(False, message.sent_at)
    assert message.sent_at is not None  # the statement that makes it unconfirmed sets this too
    in_flight = abs(now - message.sent_at) < IN_FLIGHT
    return Delivery(in_flight, message.sent_at)


def citizens_usage(connection: Connection, now: int) -> int:
    counted = (messages.c.next_at >= 0) | (messages.c.sent_at > now - DAY)
    return connection.execute(
        select(func.count()).where(counted, messages.c.on_portal)
    ).scalar_one()


def queue_message(
    connection: Connection,
    recipient: str,
    path: str,
    occasion: str,
    *,
    at: int = 0,
    notice: int | None = None,
    on_portal: bool = False,
) -> bool:
    """Queue a message that links to `path`, for now or for `at`. Return whether it was queued.

    Zalo sees the link, so it must open no case or task.
    """
    consent = get_consent(connection, recipient)
    if consent is None or consent.refused:
        return False
    if connection.scalar(select(messages.c.id).filter_by(occasion=occasion, recipient=recipient)):
        return False
    waiting = select(func.count()).where(messages.c.next_at >= 0, messages.c.on_portal == on_portal)
    if connection.execute(waiting).scalar_one() >= MAX_WAITING:
        return False
    insert = messages.insert().values(
        recipient=recipient,
        occasion=occasion,
        token=secrets.token_hex(16),
        path=path,
        on_portal=on_portal,
        notice=notice,
        state=State.WAITING,
        at=queue_time(connection),
        next_at=at,
    )
    connection.execute(insert)
    schedule_sending(connection, at)
    return True


def announce_mail(job: Job, address: str) -> None:
    """Tell the holder of a mailed link to read their mail, at most once an hour."""
    if job.settings.uses_zalo:
        with write(job.office) as connection:
            queue_message(connection, address_recipient(address), "", hourly("mail", job.now))


def hourly(name: str, now: int) -> str:
    """Return an occasion that changes every hour, so that at most one message an hour is sent."""
    return f"{name} {localtime(now):%Y-%m-%d %H}"


def last_occasion(connection: Connection, prefix: str) -> str:
    """Return what follows the prefix in the last occasion that has it, or ""."""
    matches = messages.c.occasion.startswith(prefix, autoescape=True)
    last = connection.scalar(select(func.max(messages.c.occasion)).where(matches))
    return str(last or "").removeprefix(prefix)


def schedule_sending(connection: Connection, at: int = 0) -> None:
    """Make the job run by `at`. It is not periodic, so a council without Zalo never runs it."""
    jobs = job_tables.jobs
    earlier = case((jobs.c.due_at > at, at), else_=jobs.c.due_at)
    waiting = jobs.update().filter_by(kind=SEND.name, state=job_tables.State.WAITING)
    if not connection.execute(waiting.where(jobs.c.due_at >= 0).values(due_at=earlier)).rowcount:
        enqueue(connection, SEND, at=at)


def _run(job: Job) -> None:
    from office.kit.zalo.sender import send_waiting  # loads the HTTP client

    next_run = send_waiting(job)
    if next_run is not None:
        with write(job.office) as connection:
            schedule_sending(connection, next_run)


# Giving up would also end the renewal of the token.
SEND = JobKind("zalo.sending", _run, attempts=10_000, max_retry_delay=timedelta(minutes=10))
