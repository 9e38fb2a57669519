"""Players that ask as the page's does: their seat, their playlist, and each new segment."""

import asyncio
import json
import os
import re
import time
from contextlib import suppress
from typing import NamedTuple

import uvloop

from bench.machine import pin, places
from media.broadcast.segments import SEGMENT_SECONDS
from office.kit.priority import lower_priority, use_batch_scheduling
from portal.broadcast.part import BUFFERED

FROM_ONE_ADDRESS, SEAT_SECONDS, ANSWER_SECONDS = 50, 3.0, 10.0
_LENGTH = re.compile(rb"content-length: (\d+)")
_ASK = (
    "{} {} HTTP/1.1\r\nhost: localhost\r\naccept-encoding: gzip\r\n"
    "content-type: application/x-www-form-urlencoded\r\ncontent-length: {}\r\n\r\n{}"
)


class Crowd(NamedTuple):
    """`disturbed` players ran dry or were refused. `busy` is this process's share of its core."""

    disturbed: int
    megabits: float  # a second, for one player
    slowest: float  # seconds for a segment
    busy: float


class Disturbed(Exception):
    pass


class Player:
    def __init__(self) -> None:
        self.bytes = self.segments = 0
        self.slowest, self.smooth = 0.0, False
        self._seat, self._playlist, self._seat_due = "", "", 0.0
        self._had: set[str] = set()
        self._plays_until = 0.0

    async def watch(self, port: int, number: int, begin: float, end: float) -> None:
        """Players come from many loopback addresses, so the limits of an address stay in force."""
        await asyncio.sleep(begin - time.monotonic())
        own = f"127.0.2.{1 + number // FROM_ONE_ADDRESS}", 0
        with suppress(Disturbed, OSError, asyncio.IncompleteReadError):
            self._line = await asyncio.open_connection("127.0.0.1", port, local_addr=own)
            try:
                await self._play(end)
            finally:
                self._line[1].close()

    async def _play(self, end: float) -> None:
        while (now := time.monotonic()) < end:
            if now >= self._seat_due:
                await self._keep_seat(now)
            names = (await self._ask("GET", self._playlist)).decode().split()
            listed = [value for value in names if value.endswith(".ts")]
            self._had = self._had or set(listed[:-BUFFERED])
            for name in (value for value in listed if value not in self._had):
                await self._fetch(name)
            await asyncio.sleep(now + SEGMENT_SECONDS - time.monotonic())
        self.smooth = self._plays_until > time.monotonic() - SEGMENT_SECONDS

    async def _keep_seat(self, now: float) -> None:
        told = json.loads(await self._ask("POST", "/broadcast/seat", f"seat={self._seat}"))
        if (told["state"], told.get("mode")) != ("on", "video"):
            raise Disturbed
        self._seat, self._seat_due = told["seat"], (self._seat_due or now) + SEAT_SECONDS
        self._playlist = f"/broadcast/{self._seat}/{told['run']}-video.m3u8"

    async def _fetch(self, name: str) -> None:
        asked = time.monotonic()
        self.bytes += len(await self._ask("GET", f"/broadcast/{self._seat}/{name}"))
        now = time.monotonic()
        if 0 < self._plays_until < now:
            raise Disturbed
        self._plays_until = (self._plays_until or now) + SEGMENT_SECONDS
        self._had.add(name)
        self.segments, self.slowest = self.segments + 1, max(self.slowest, now - asked)

    async def _ask(self, method: str, path: str, body: str = "") -> bytes:
        reader, writer = self._line
        writer.write(_ASK.format(method, path, len(body), body).encode())
        async with asyncio.timeout(ANSWER_SECONDS):
            head = await reader.readuntil(b"\r\n\r\n")
            result = await reader.readexactly(int(_LENGTH.findall(head)[0]))
        if not head.startswith(b"HTTP/1.1 200"):
            raise Disturbed
        return result


def give_way() -> None:
    """The screens share this core and go first. An idle policy would make players run dry."""
    pin(os.getpid(), places()[1])
    lower_priority()
    use_batch_scheduling()


def watch(port: int, many: int, seconds: float) -> Crowd:
    """They all come within the first third of the time, and stay to its end."""
    players, began, used = [Player() for _ in range(many)], time.monotonic(), time.process_time()

    async def crowd() -> None:
        begins = (began + seconds / 3 * value / many for value in range(many))
        each = enumerate(zip(players, begins, strict=True))
        await asyncio.gather(
            *(entry.watch(port, n, at, began + seconds) for n, (entry, at) in each)
        )

    uvloop.run(crowd())
    played = SEGMENT_SECONDS * max(1, sum(player.segments for player in players))
    return Crowd(
        disturbed=sum(not player.smooth for player in players),
        megabits=round(sum(player.bytes for player in players) * 8e-6 / played, 3),
        slowest=round(max(player.slowest for player in players), 3),
        busy=round((time.process_time() - used) / (time.monotonic() - began), 3),
    )
