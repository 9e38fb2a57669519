"""When a sleeping council must make its next round. A package in its folder wakes it anyway."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.meeting.base import SECOND
from office.exchange.outbox import QUEUED, UNCONFIRMED
from office.exchange.tables import link, outbox

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.settings import Settings

SHORTEST_POLL_SECONDS = 15 * 60  # each poll of an axis starts a process
RETRY_SECONDS = 3600  # after a round that could not empty the folder


def next_round(connection: Connection, settings: Settings, now: int) -> int | None:
    if not settings.exchanges:
        return None
    last = connection.execute(select(link)).first()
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
