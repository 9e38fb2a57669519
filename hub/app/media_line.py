"""The hub's line to sound and picture: says in every meeting what may pass, serves its screens."""

from __future__ import annotations

import asyncio
import logging
from typing import TYPE_CHECKING
from weakref import WeakValueDictionary

from hub.app.hybrid import Hybrid
from hub.app.lobby import waits_said
from hub.app.sound_reports import Reports, decode
from hub.bus import Topic
from media.pool import ProcessPool

if TYPE_CHECKING:
    from collections.abc import Coroutine, Sequence
    from pathlib import Path
    from typing import Any

    from hub.app.relays import RelayDesk
    from hub.audience import Audience
    from hub.bus import Bus
    from hub.keeper import Keeper
    from media.steering import Heard

log = logging.getLogger(__name__)
MOST_AT_WORK = 2000


class MediaLine:
    """One hub's line for all its meetings; used only while `run` is at work."""

    def __init__(
        self, paths: Sequence[Path], relays: RelayDesk | None, bus: Bus, *, shared: bool
    ) -> None:
        self.relays = relays
        self.steering = ProcessPool(paths, self._on_message, self._on_reachability)
        self._meetings: WeakValueDictionary[str, Hybrid] = WeakValueDictionary()  # those served
        self._tasks: asyncio.TaskGroup | None = None
        self._at_work = 0
        self.bus, self._shared = bus, shared
        bus.listen(Topic.SOUND, self._on_reported)
        bus.listen(Topic.LOBBY, self._on_lobby)

    @property
    def away(self) -> bool:
        """Whether the media process can't be reached, or one of several."""
        return any(missing.is_set() for missing in self.steering.missing)

    async def run(self) -> None:
        """Keep the line up until cancelled."""
        async with asyncio.TaskGroup() as self._tasks:
            try:
                await self.steering.run()
            finally:
                self._tasks = None  # what is still to be done comes too late

    def serve(self, keeper: Keeper, audience: Audience) -> Hybrid:
        """Let people take part in a meeting from afar."""
        reports = Reports(keeper.number, self.bus, shared=self._shared)
        made = Hybrid(self, keeper, audience, reports)
        self._meetings[made.name] = made
        return made

    def start(self, work: Coroutine[Any, Any, None]) -> None:
        """Let work be done beside everything else, unless there is too much of it."""
        if self._tasks is None or self._at_work >= MOST_AT_WORK:
            work.close()
            return
        self._at_work += 1
        self._tasks.create_task(work).add_done_callback(self._on_done)

    def _on_done(self, _task: asyncio.Task[None]) -> None:
        self._at_work -= 1

    def _on_reachability(self) -> None:
        log.info("sound and picture can be reached: %s", not self.away)
        for meeting in self._meetings.values():
            meeting.turned()

    def _on_reported(self, hub: str, body: bytes) -> None:
        number, report, remind = decode(body)
        meeting = self._meetings.get(str(number))
        if meeting is not None:
            meeting.hearing.hear_hub(hub, report, remind)

    def _on_lobby(self, _hub: str, body: bytes) -> None:
        number, waits = waits_said(body)
        if meeting := self._meetings.get(str(number)):
            meeting.lobby.hear(waits)

    def _on_message(self, said: Heard) -> None:
        meeting = self._meetings.get(said.meeting)
        if meeting is not None:
            meeting.heard(said)
