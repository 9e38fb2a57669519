"""One unbroken stretch of the broadcast: its encoder, and the delay, which is only in memory."""

from __future__ import annotations

import asyncio
import os
import secrets
import sys
import time
from collections import deque
from contextlib import asynccontextmanager, suppress
from typing import TYPE_CHECKING

import msgspec

from hub.app.captions import with_parents
from hub.meeting.agenda.agenda import ItemStarted
from hub.meeting.base import HALL
from hub.meeting.media.broadcast import filmed, items_in_hand, public_stretch
from media.broadcast.frames import Segment
from office.kit.priority import NICE

if TYPE_CHECKING:
    from asyncio.subprocess import Process
    from collections.abc import AsyncIterator, Iterable
    from pathlib import Path

    from hub.meeting.state.meeting import Meeting

LONGEST_LINE = 4 << 20
SILENT_SECONDS = 60.0
MOST_WAITING = 100  # segments; the longest delay holds 63


class Run:
    """Once `over`, it releases nothing, whatever the meeting does next."""

    def __init__(self, session: int, meeting: Meeting, delay: float) -> None:
        self.session, self.name = session, secrets.token_hex(6)
        self.items: frozenset[str] = frozenset()  # all that it has touched
        self._stretch, self._delay = public_stretch(meeting), delay
        self.over = self._stretch is None
        self._waiting: deque[tuple[float, Segment]] = deque()
        self.follow(meeting)

    def follow(self, meeting: Meeting, events: Iterable[object] = ()) -> None:
        """The events count too: a hub that catches up may never see an item under way."""
        self.meeting = meeting
        begun = {it.item for it in events if isinstance(it, ItemStarted) and it.room == HALL}
        for item in begun | items_in_hand(meeting):
            self.items |= with_parents(meeting, item)
        if public_stretch(meeting) != self._stretch:
            self.end()

    def end(self) -> None:
        self.over = True
        self._waiting.clear()

    def hold(self, segment: Segment, now: float) -> None:
        self._waiting.append((now + self._delay, segment))
        if self.over or len(self._waiting) > MOST_WAITING:
            self.end()

    def due(self, now: float, checked: int) -> list[Segment]:
        """Release what has waited, as far as the journal is `checked`: another hub may be ahead."""
        found = []
        while self._waiting and self._waiting[0][0] <= now:
            if self._waiting[0][1].number > checked:
                break
            found.append(self._waiting.popleft()[1])
        return found


@asynccontextmanager
async def encoding(run: Run, sockets: Iterable[Path]) -> AsyncIterator[None]:
    """Keep an encoder at work for a run. Its end ends the run."""
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "media.broadcast", str(run.session), *map(str, sockets)),
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        limit=LONGEST_LINE,
        start_new_session=True,  # Ctrl-C is for the hub
    )
    tasks = [asyncio.create_task(work(run, process)) for work in (_collect, _direct)]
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


async def _collect(run: Run, process: Process) -> None:
    assert process.stdout
    try:
        while line := await asyncio.wait_for(process.stdout.readline(), SILENT_SECONDS):
            run.hold(msgspec.json.decode(line, type=Segment), time.monotonic())
    finally:
        run.end()


async def _direct(run: Run, process: Process) -> None:
    assert process.stdin
    while True:
        process.stdin.write(msgspec.json.encode(filmed(run.meeting)) + b"\n")
        await process.stdin.drain()
        await asyncio.sleep(0.25)
