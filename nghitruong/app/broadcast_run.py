"""One continuous run of the broadcast, with its encoder and in-memory delay buffer."""

import asyncio
import os
import secrets
import sys
import time
from asyncio.subprocess import Process
from collections import deque
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import msgspec

from hub.meeting.agenda.agenda import ItemStarted
from hub.meeting.base import HALL
from hub.meeting.media.broadcast import filmed, items_in_hand, public_stretch
from hub.meeting.state.meeting import Meeting
from media.broadcast.segments import Segment
from nghitruong.app.captions import with_parents
from office.kit.priority import NICE

LONGEST_LINE = 4 << 20
SILENT_SECONDS = 60.0
MAX_BUFFERED = 100  # segments; the longest delay holds 63


class BroadcastRun:
    """Once `over`, it releases nothing, whatever the meeting does next."""

    def __init__(self, session: int, meeting: Meeting, delay: float) -> None:
        self.session = session
        self.name = secrets.token_hex(6)
        self.items: frozenset[str] = frozenset()  # every agenda item during this run
        self._stretch = public_stretch(meeting)
        self._delay = delay
        self.over = self._stretch is None
        self._waiting: deque[tuple[float, Segment]] = deque()
        self.follow(meeting)

    def follow(self, meeting: Meeting, events: Iterable[object] = ()) -> None:
        """Track agenda items, also from events: a hub that catches up may skip a state."""
        self.meeting = meeting
        begun = {
            event.item for event in events if isinstance(event, ItemStarted) and event.room == HALL
        }
        for item in begun | items_in_hand(meeting):
            self.items |= with_parents(meeting, item)
        if public_stretch(meeting) != self._stretch:
            self.end()

    def end(self) -> None:
        self.over = True
        self._waiting.clear()

    def hold(self, segment: Segment, now: float) -> None:
        self._waiting.append((now + self._delay, segment))
        if self.over or len(self._waiting) > MAX_BUFFERED:
            self.end()

    def due(self, now: float, checked: int) -> list[Segment]:
        """Pop segments whose delay is over, up to event `checked`: another hub may be ahead."""
        segments = []
        while self._waiting and self._waiting[0][0] <= now:
            if self._waiting[0][1].number > checked:
                break
            segments.append(self._waiting.popleft()[1])
        return segments


@asynccontextmanager
async def run_encoder(run: BroadcastRun, sockets: Iterable[Path]) -> AsyncIterator[None]:
    """Run an encoder during the block. The run ends if the encoder exits."""
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "media.broadcast", str(run.session), *map(str, sockets)),
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        limit=LONGEST_LINE,
        start_new_session=True,  # Ctrl-C is for the hub
    )
    tasks = [asyncio.create_task(work(run, process)) for work in (_read_segments, _send_sources)]
    try:
        with suppress(OSError):
            os.setpriority(os.PRIO_PROCESS, process.pid, os.nice(0) + NICE)
        yield
    finally:
        for task in tasks:
            task.cancel()
        with suppress(ProcessLookupError):
            process.kill()
        await asyncio.gather(*tasks, return_exceptions=True)
        await process.communicate()


async def _read_segments(run: BroadcastRun, process: Process) -> None:
    assert process.stdout
    try:
        while line := await asyncio.wait_for(process.stdout.readline(), SILENT_SECONDS):
            run.hold(msgspec.json.decode(line, type=Segment), time.monotonic())
    finally:
        run.end()


async def _send_sources(run: BroadcastRun, process: Process) -> None:
    assert process.stdin
    while True:
        process.stdin.write(msgspec.json.encode(filmed(run.meeting)) + b"\n")
        await process.stdin.drain()
        await asyncio.sleep(0.25)
