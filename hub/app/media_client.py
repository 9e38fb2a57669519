"""Connect the hub to the media processes, and route their messages to meetings."""

import asyncio
import logging
from collections.abc import Coroutine, Sequence
from pathlib import Path
from typing import Any
from weakref import WeakValueDictionary

from hub.app.connection_check import Reachability
from hub.app.hybrid import HybridMeeting
from hub.app.lobby import decode_waits
from hub.app.relays import TurnCredentials
from hub.app.sound_reports import Reports, decode
from hub.bus import Bus, Topic
from hub.fanout import Fanout
from hub.processor import MeetingProcessor
from media.control.client import Notification
from media.control.pool import ProcessPool

log = logging.getLogger(__name__)
MAX_TASKS = 2000


class MediaClient:
    """Shared by all meetings of a hub. Usable only while `run` is running."""

    def __init__(
        self, paths: Sequence[Path], relays: TurnCredentials | None, bus: Bus, *, shared: bool
    ) -> None:
        self.relays = relays
        self.reachability = Reachability(has_relay=relays is not None)
        self.pool = ProcessPool(paths, self._on_message, self._on_reachability)
        self._meetings: WeakValueDictionary[str, HybridMeeting] = (
            WeakValueDictionary()
        )  # those served
        self._tasks: asyncio.TaskGroup | None = None
        self._running = 0
        self.bus = bus
        self._shared = shared
        bus.listen(Topic.SOUND, self._on_reported)
        bus.listen(Topic.LOBBY, self._on_lobby)

    @property
    def away(self) -> bool:
        """Whether any media process is unreachable."""
        return any(missing.is_set() for missing in self.pool.missing)

    async def run(self) -> None:
        """Stay connected until cancelled."""
        async with asyncio.TaskGroup() as self._tasks:
            try:
                await self.pool.run()
            finally:
                self._tasks = None  # drop work that is started from now on

    def serve(self, processor: MeetingProcessor, fanout: Fanout) -> HybridMeeting:
        """Enable remote participation in a meeting."""
        reports = Reports(processor.number, self.bus, shared=self._shared)
        hybrid = HybridMeeting(self, processor, fanout, reports)
        self._meetings[hybrid.name] = hybrid
        return hybrid

    def start(self, work: Coroutine[Any, Any, None]) -> None:
        """Run a coroutine in the background, or drop it if too many are running."""
        if self._tasks is None or self._running >= MAX_TASKS:
            work.close()
            return
        self._running += 1
        self._tasks.create_task(work).add_done_callback(self._on_done)

    def _on_done(self, _task: asyncio.Task[None]) -> None:
        self._running -= 1

    def _on_reachability(self) -> None:
        log.info("sound and picture can be reached: %s", not self.away)
        for meeting in self._meetings.values():
            meeting.on_reachability()

    def _on_reported(self, hub: str, body: bytes) -> None:
        number, report, remind = decode(body)
        meeting = self._meetings.get(str(number))
        if meeting is not None:
            meeting.hearing.on_bus_message(hub, report, remind)

    def _on_lobby(self, _hub: str, body: bytes) -> None:
        number, waits = decode_waits(body)
        if meeting := self._meetings.get(str(number)):
            meeting.lobby.merge(waits)

    def _on_message(self, message: Notification) -> None:
        meeting = self._meetings.get(message.meeting)
        if meeting is not None:
            meeting.on_media_message(message)
