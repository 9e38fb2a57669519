"""One watcher a hub reads the change log and tells open pages that something has changed.

The log is shared, so it also learns what another hub or the worker has written.
"""

from __future__ import annotations

import asyncio
import logging
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError
from starlette.concurrency import run_in_threadpool
from starlette.websockets import WebSocket, WebSocketDisconnect

from hub.meeting.base import SECOND, Refused
from hub.meeting.conditions import open_vote
from office.kit.database.tables import changed_rows, changes

if TYPE_CHECKING:
    from hub.web.visit import Site

log = logging.getLogger(__name__)

CHANGED = "changed"
MOST, MOST_OF_ONE = 200, 10
LATE_COMMIT = 30 * SECOND  # a change bears the time at which it began to wait for the lock
SEND_SECONDS = 1


class Pace(NamedTuple):
    """Each page that is told asks to be drawn, in the process that also serves the hall."""

    seconds: float
    pages: int


USUAL, DURING_A_VOTE = Pace(0.2, 3), Pace(2.0, 1)


class News(NamedTuple):
    """The last change and its time, and the tables written since the look before."""

    mark: int
    at: int
    tables: list[str]
    pace: Pace


@dataclass(eq=False)
class Listener:
    socket: WebSocket
    person: str
    tables: str | tuple[str, ...]  # how their names begin
    drawn_at: int | None  # of its page, until the watcher has looked once


def read_news(site: Site, mark: int | None) -> News:
    pace = DURING_A_VOTE if open_vote(site.at_hand()) else USUAL
    latest = select(changes.c.id, changes.c.at).order_by(changes.c.id.desc()).limit(1)
    with site.office.connect() as connection:
        last, at = connection.execute(latest).first() or (0, 0)
        if mark is None or last == mark:
            return News(last, at, [], pace)
        since = changed_rows.c.change.between(mark + 1, last)
        written = select(changed_rows.c.table_name).where(since).distinct()
        return News(last, at, list(connection.scalars(written)), pace)


class Watcher:
    """Runs only while somebody listens."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._listeners: list[Listener] = []
        self._owed: dict[Listener, None] = {}  # in the order in which they are told
        self._mark: int | None = None
        self._task: asyncio.Task[None] | None = None

    def has_room(self, person: str) -> bool:
        own = sum(one.person == person for one in self._listeners)
        return len(self._listeners) < MOST and own < MOST_OF_ONE

    def add(self, listener: Listener) -> None:
        self._listeners.append(listener)

    def remove(self, listener: Listener) -> None:
        self._listeners.remove(listener)
        self._owed.pop(listener, None)

    def start(self) -> None:
        if self._task is None or self._task.done():
            self._mark = None
            self._task = asyncio.create_task(self._watch(), name="office changes")

    async def _watch(self) -> None:
        while self._listeners:
            try:
                seconds = await self.look()
            except (SQLAlchemyError, OSError, Refused) as away:
                log.warning("changes could not be read: %s", type(away).__name__)
                seconds = DURING_A_VOTE.seconds
            await asyncio.sleep(seconds)

    async def look(self) -> float:
        """Read the log once, tell the next few, and return how long to rest."""
        before = set(self._listeners)  # a page drawn during the read is judged by the next
        news = await run_in_threadpool(read_news, self._site, self._mark)
        self._mark = news.mark
        for one in (it for it in self._listeners if it in before):
            missed = one.drawn_at is not None and one.drawn_at - LATE_COMMIT <= news.at
            if missed or any(name.startswith(one.tables) for name in news.tables):
                self._owed[one] = None
            one.drawn_at = None
        for one in list(self._owed)[: news.pace.pages]:
            self._owed.pop(one, None)
            with suppress(WebSocketDisconnect, RuntimeError, OSError):  # it has just left
                await asyncio.wait_for(one.socket.send_text(CHANGED), SEND_SECONDS)
        return news.pace.seconds
