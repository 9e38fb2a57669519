"""Poll the change log and notify open pages, with one watcher per hub.

The log is shared, so the watcher also sees what other hubs and the worker write.
"""

import asyncio
import logging
import time
from collections.abc import Callable, Hashable
from contextlib import suppress
from dataclasses import dataclass, field
from operator import attrgetter
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError
from starlette.concurrency import run_in_threadpool
from starlette.status import WS_1008_POLICY_VIOLATION
from starlette.websockets import WebSocket, WebSocketDisconnect

from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.conditions import has_open_vote
from hub.web.users import Site
from office.kit.database.tables import changed_rows, changes

type StateReader = Callable[[Site], Hashable]

log = logging.getLogger(__name__)

CHANGED = "changed"
MAX_LISTENERS = 200
MAX_LISTENERS_PER_USER = 10
LATE_COMMIT = 30 * SECOND  # a change is timestamped before it waits for the lock
SEND_SECONDS = 1
RECHECK_SECONDS = 3.0


class Pace(NamedTuple):
    """How many pages to notify per interval. They reload in the process that serves the hall."""

    seconds: float
    pages: int


NORMAL_PACE = Pace(0.2, 3)
VOTING_PACE = Pace(2.0, 1)


class RecentChanges(NamedTuple):
    """The id and time of the latest change, and the tables written since the previous poll."""

    last_id: int
    at: int
    tables: list[str]
    pace: Pace


@dataclass(eq=False)
class Listener:
    socket: WebSocket
    person: str
    tables: str | tuple[str, ...]  # table name prefixes
    rendered_at: int | None  # when the page was rendered; None after the first poll
    read_state: StateReader | None = None  # the listener is also notified when its result changes
    is_allowed: Callable[[], bool] = lambda: True  # asks the databases
    checked_at: float = field(default_factory=time.monotonic)


def read_changes(site: Site, previous_id: int | None) -> RecentChanges:
    """Return the latest change, and the tables written since the change `previous_id`."""
    pace = VOTING_PACE if has_open_vote(site.at_hand()) else NORMAL_PACE
    latest = select(changes.c.id, changes.c.at).order_by(changes.c.id.desc()).limit(1)
    with site.office.connect() as connection:
        last, at = connection.execute(latest).first() or (0, 0)
        if previous_id is None or last == previous_id:
            return RecentChanges(last, at, [], pace)
        since = changed_rows.c.change.between(previous_id + 1, last)
        query = select(changed_rows.c.table_name).where(since).distinct()
        return RecentChanges(last, at, list(connection.scalars(query)), pace)


class Watcher:
    """Polls for changes while there is at least one listener.

    `scale` multiplies the number of listeners and the pace, for listeners that reload little.
    """

    def __init__(self, site: Site, scale: int = 1) -> None:
        self._site = site
        self._scale = scale
        self._states: dict[StateReader, Hashable] = {}
        self._listeners: list[Listener] = []
        self._pending: dict[Listener, None] = {}  # an ordered set of listeners to notify
        self._last_id: int | None = None
        self._task: asyncio.Task[None] | None = None

    def has_capacity(self, person: str) -> bool:
        count = sum(listener.person == person for listener in self._listeners)
        has_room = len(self._listeners) < MAX_LISTENERS * self._scale
        return has_room and count < MAX_LISTENERS_PER_USER

    def add(self, listener: Listener) -> None:
        self._listeners.append(listener)

    def remove(self, listener: Listener) -> None:
        self._listeners.remove(listener)
        self._pending.pop(listener, None)

    def start(self) -> None:
        """Start polling, unless that is already running."""
        if self._task is None or self._task.done():
            self._last_id, self._states = None, {}
            self._task = asyncio.create_task(self._watch(), name="office changes")

    async def _watch(self) -> None:
        while self._listeners:
            try:
                seconds = await self.poll()
            except (SQLAlchemyError, OSError, UserError) as error:
                log.warning("changes could not be read: %s", type(error).__name__)
                seconds = VOTING_PACE.seconds
            await asyncio.sleep(seconds)

    async def poll(self) -> float:
        """Poll the log, notify the next few listeners, and return the seconds to sleep."""
        before = set(self._listeners)  # listeners added during the read wait for the next poll
        recent = await run_in_threadpool(read_changes, self._site, self._last_id)
        self._last_id = recent.last_id
        readers = {listener.read_state for listener in before if listener.read_state}
        changed = await run_in_threadpool(self._changed_states, readers) if readers else set()
        for listener in self._listeners:
            if listener not in before:
                continue
            # A new listener may have missed a change between its page's rendering and now.
            missed = (
                listener.rendered_at is not None and listener.rendered_at - LATE_COMMIT <= recent.at
            )
            written = any(name.startswith(listener.tables) for name in recent.tables)
            if missed or written or listener.read_state in changed:
                self._pending[listener] = None
            listener.rendered_at = None
        for listener in list(self._pending)[: recent.pace.pages * self._scale]:
            self._pending.pop(listener, None)
            with suppress(WebSocketDisconnect, RuntimeError, OSError):  # it has disconnected
                await asyncio.wait_for(listener.socket.send_text(CHANGED), SEND_SECONDS)
        await self._recheck()
        return recent.pace.seconds

    async def _recheck(self) -> None:
        """Check the rights of the listener whose turn it is. Without them, its page ends."""
        listener = min(self._listeners, key=attrgetter("checked_at"), default=None)
        if listener is None or time.monotonic() - listener.checked_at < RECHECK_SECONDS:
            return
        listener.checked_at = time.monotonic()
        if await run_in_threadpool(listener.is_allowed):
            return
        with suppress(WebSocketDisconnect, RuntimeError, OSError):
            async with asyncio.timeout(SEND_SECONDS):
                await listener.socket.send_text(CHANGED)  # the page asks again, and is refused
                await listener.socket.close(WS_1008_POLICY_VIOLATION)

    def _changed_states(self, readers: set[StateReader]) -> set[StateReader]:
        """Call the readers, and return those whose result differs from their previous one."""
        previous, self._states = self._states, {read: read(self._site) for read in readers}
        return {read for read, state in self._states.items() if previous.get(read, state) != state}
