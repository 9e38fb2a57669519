"""From the chair's press until the last open page has the result.

Each page is a TCP connection that reads the stream as a browser does. Half are first pages and
half are live pages, in both languages. The hub and its portal share one core.
"""

import asyncio
import os
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import median

import uvloop

from bench.ballots import council, opening
from bench.machine import pin, places
from bench.office import VOTERS
from bench.product import started
from bench.rounds import Unable
from hub.auth.audit import ActingUser
from hub.meeting.state.vote_state import A_MOTION
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.kit.changes import change
from office.kit.database.engine import open_office
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import Hub, a_hub
from tests.portal.live.published import publish
from tests.ports import free_port

OPEN_PAGES, FROM_ONE_ADDRESS, RESULTS, QUICK_RESULTS, WAIT_SECONDS = 10_000, 100, 10, 2, 60
_ASK = (
    "GET /live/{}.json HTTP/1.1\r\nhost: localhost\r\naccept: text/event-stream\r\n"
    "cookie: nt-portal={}\r\n\r\n"
)


class OpenPage(asyncio.Protocol):
    def __init__(self) -> None:
        self._rest = b""
        self.expect(b"live-title")

    def expect(self, words: bytes) -> None:
        """`seen` gets the time at which a whole event with these words has come."""
        self._words, self.seen = words, asyncio.Future[float]()

    def data_received(self, data: bytes) -> None:
        whole, _, self._rest = (self._rest + data).rpartition(b"\n\n")
        if self._words in whole and not self.seen.done():
            self.seen.set_result(time.monotonic())


def results_before_pages(data: Path, *, quick: bool) -> dict[str, object]:
    """`result_s` is the slowest page of the slowest result."""
    port = free_port()
    with a_hub(data, None, NGHITRUONG_PORTAL="serve", NGHITRUONG_PORTAL_PORT=str(port)) as hub:
        hub.prepare(council(VOTERS), *opening(VOTERS)[:-1])
        published(hub)
        started(hub)
        took = uvloop.run(_sitting(hub, port, QUICK_RESULTS if quick else RESULTS))
    live = {"open_pages": OPEN_PAGES, "results": len(took), "median_s": round(median(took), 3)}
    return {"result_s": round(max(took), 3), "live": live}


def published(hub: Hub) -> None:
    office = open_office(hub.data)
    with change(office, ActingUser("hub", ""), hub.clock.now()) as tx:
        publish(tx)
    office.dispose()


async def _sitting(hub: Hub, port: int, results: int) -> list[float]:
    pages = list[OpenPage]()
    with ExitStack() as stack:
        stack.callback(os.sched_setaffinity, 0, os.sched_getaffinity(0))
        pin(os.getpid(), places()[1])
        for first in range(0, OPEN_PAGES, FROM_ONE_ADDRESS):
            numbers = range(first, min(OPEN_PAGES, first + FROM_ONE_ADDRESS))
            pages += [await _open(port, number, stack) for number in numbers]
            await _last_of(pages[first:])
        return [await _result(hub, pages, f"Nghị quyết {value}/NQ") for value in range(results)]


async def _open(port: int, number: int, stack: ExitStack) -> OpenPage:
    """The pages come from many loopback addresses, so the limit of an address stays in force."""
    own, loop = (f"127.0.1.{1 + number // FROM_ONE_ADDRESS}", 0), asyncio.get_running_loop()
    line, page = await loop.create_connection(OpenPage, "127.0.0.1", port, local_addr=own)
    stack.callback(line.abort)
    line.write(_ASK.format(("band", "page")[number % 2], ("vi", "en")[number // 2 % 2]).encode())
    return page


async def _result(hub: Hub, pages: list[OpenPage], title: str) -> float:
    """A vote's title is on no page until its result is declared."""
    for page in pages:
        page.expect(title.encode())
    async with hub.screen(CHAIR, "desk") as desk:
        await desk.ask(PrepareVote(title=title, about=A_MOTION))
        await desk.until(lambda parts: parts["vote"].get("title") == title)
        vote = desk.parts["vote"]["id"]
        await desk.ask(OpenVote(vote=vote))
        await desk.ask(CloseVote(vote=vote))
        pressed = time.monotonic()
        await desk.ask(DeclareResult(vote=vote))
        return await _last_of(pages) - pressed


async def _last_of(pages: list[OpenPage]) -> float:
    done, missing = await asyncio.wait([page.seen for page in pages], timeout=WAIT_SECONDS)
    if missing:
        raise Unable(f"{len(missing)} of {len(pages)} open pages were not updated")
    return max(entry.result() for entry in done)
