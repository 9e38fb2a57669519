"""The hub's longest pause during a vote, while twenty clerks open 700 pages of the demo's office.

A tablet pings the hub without rest, so its slowest answer is at least as late as the longest pause
less the time between two pings. The clerks do not stop to read.
"""

import asyncio
import gc
import os
import re
import sys
from collections import Counter
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from html import unescape
from multiprocessing import get_context
from pathlib import Path
from time import perf_counter
from zlib import crc32

import httpx
from websockets.asyncio.client import connect

from bench.demo_session import CHAIR, CLERK, desk_of, launcher, open_vote
from bench.rounds import Unable
from hub.auth.service import Door
from hub.settings import Settings
from nghitruong.cli.demo import open_demonstration
from nghitruong.rehearsal.figures import share
from tests.hub.served import Hub, a_hub

CLERKS, PAGES = 20, 700
PING_SECONDS, WAIT_SECONDS = 0.011, 600  # the hub takes a hundred frames a second from a screen
BRIEF = httpx.Limits(keepalive_expiry=1)  # or a stalled hub closes a connection as it is reused
BARS = {"longest_ms": 50}


def measure(folder: Path, *, quick: bool, python: str = sys.executable) -> dict[str, object]:
    with a_hub(folder / "data", launcher(python)) as hub:
        with ProcessPoolExecutor(1, get_context("spawn")) as apart:
            apart.submit(_fill, hub.doors.settings).result(WAIT_SECONDS)
        return asyncio.run(_measure(hub.start()))


def _fill(settings: Settings) -> None:
    open_demonstration(settings).close()


async def _measure(hub: Hub) -> dict[str, object]:
    cookie = "=".join(hub.cookies(CLERK, Door.DESK).popitem())
    seat = {"cookie": "=".join(hub.cookies("HG002").popitem())}
    url, waits = f"ws://127.0.0.1:{hub.port}/live?screen=tablet", []
    gc.disable()  # our own pauses would count as the hub's
    async with (
        desk_of(hub, CHAIR) as chair,
        open_vote(chair),
        connect(url, additional_headers=seat, max_queue=None, proxy=None) as tablet,
    ):
        with ProcessPoolExecutor(1, get_context("spawn"), os.nice, (19,)) as apart:
            clerks = apart.submit(_open_pages, hub.url, cookie)
            while not clerks.done():
                waits.append(await asyncio.wait_for(await tablet.ping(), WAIT_SECONDS) * 1000)
                await asyncio.sleep(PING_SECONDS)
    return {
        "longest_ms": round(max(waits), 1),
        "p99_ms": round(share(waits, 99), 1),
        "over_50_ms": sum(wait > 50 for wait in waits),
        "pings": len(waits),
        **clerks.result(),
        "bars": BARS,
    }


def _open_pages(url: str, cookie: str) -> dict[str, float]:
    """Follow the office's links, those of the rarest kind first."""
    found, opened, kinds = {"/office"}, set[str](), Counter[str]()
    began = perf_counter()
    with (
        httpx.Client(
            base_url=url, headers={"cookie": cookie}, timeout=WAIT_SECONDS, limits=BRIEF
        ) as client,
        ThreadPoolExecutor(CLERKS) as clerks,
    ):
        while len(opened) < PAGES:
            paths = sorted(
                found - opened, key=lambda path: (kinds[_kind(path)], crc32(path.encode()))
            )[:CLERKS]
            if not paths:
                raise Unable(f"The office has only {len(opened)} pages.")
            opened.update(paths)
            kinds.update(map(_kind, paths))
            found.update(*map(_links, clerks.map(client.get, paths)))
    return {"kinds_of_page": len(kinds), "pages_s": round(perf_counter() - began, 1)}


def _links(page: httpx.Response) -> list[str]:
    if page.is_server_error:
        raise Unable(f"{page.url} answers {page.status_code}")
    return [unescape(link) for link in re.findall(r'href="(/office[^"#]*)', page.text)]


def _kind(path: str) -> str:
    return re.sub(r"\d+|=[^&]*", "", path)
