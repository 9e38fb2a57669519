"""What a delegate feels, on a tablet slowed six times and a line of 1.6 Mbit/s and 150 ms.

A vote is open. The page itself times how long it takes to draw the choices, at a first visit and at
a later one, and from a touch to the hub's confirmation on the screen. Then, without a vote,
it times the reading of a long paper.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import product
from pathlib import Path
from statistics import median

from playwright.async_api import Browser, Page

from bench.ballots import council, delegates, opened, opening
from bench.slow_line import SlowLine
from bench.tablet_reading import PHONE, TABLET, file_paper, read
from tests.delegate_ui.conftest import RESTED
from tests.hub.served import Hub, a_hub
from tests.support.browsing import WHOLE, started
from tests.support.ports import free_port

VOTERS, SLOWER, BITS_A_SECOND, ROUND_TRIP = 85, 6, 1_600_000, 0.15
ROUNDS, QUICK_ROUNDS = 5, 1
STOPWATCH = """
const whenDrawn = (name, found) => new MutationObserver((_, observer) => {
  if (!found()) return;
  observer.disconnect();
  requestAnimationFrame(() => setTimeout(() => (window[name] = performance.now())));
}).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
const find = (selector) => document.querySelector(selector);
whenDrawn("ready", () => find(".ch.for:not([disabled], [aria-disabled=true])"));
whenDrawn("confirmed", () => find(".cover .bs")?.textContent.includes("Đã ghi nhận"));
addEventListener("pointerdown", (event) => (window.touched = event.timeStamp), true);
"""


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    count = QUICK_ROUNDS if quick else ROUNDS
    figures: dict[str, object] = {}
    for name, timing in (("voting", _voting), ("reading", _reading)):
        port = free_port()
        with a_hub(folder / name, NGHITRUONG_LANGUAGE="vi") as hub:
            hub.environment["NGHITRUONG_ORIGINS"] = f"{hub.url},http://127.0.0.1:{port}"
            rounds = asyncio.run(timing(hub, port, count))
        figures |= {key: round(median(one[key] for one in rounds)) for key in rounds[0]}
    return figures


async def _voting(hub: Hub, port: int, count: int) -> list[dict[str, float]]:
    await asyncio.to_thread(hub.prepare, council(VOTERS), *opening(VOTERS))
    await opened(await asyncio.to_thread(hub.start))
    line, url = SlowLine(hub.port, BITS_A_SECOND, ROUND_TRIP), f"http://127.0.0.1:{port}"
    rounds = []
    async with await asyncio.start_server(line.relay, "127.0.0.1", port), started(WHOLE) as browser:
        for person in delegates(VOTERS)[-count:]:
            async with _slowed(browser, hub.cookies(person), url) as page:
                await page.add_init_script(STOPWATCH)
                rounds.append(await _visit(page, f"{url}/tablet", line))
    return rounds


async def _reading(hub: Hub, port: int, count: int) -> list[dict[str, float]]:
    await asyncio.to_thread(hub.prepare, council(VOTERS), *opening(VOTERS)[:-1])
    await asyncio.to_thread(hub.start)
    await asyncio.to_thread(file_paper, hub.data)
    line, url = SlowLine(hub.port, BITS_A_SECOND, ROUND_TRIP), f"http://127.0.0.1:{port}"
    people = iter(reversed(delegates(VOTERS)))  # a paper reopens where its reader left it
    rounds: list[dict[str, float]] = [{} for _ in range(count)]
    async with await asyncio.start_server(line.relay, "127.0.0.1", port), started(WHOLE) as browser:
        for figures, (name, size) in product(rounds, (("page", TABLET), ("reflowed", PHONE))):
            async with _slowed(browser, hub.cookies(next(people)), url) as page:
                first, turn = await read(page, f"{url}/tablet", size)
                figures |= {f"first_{name}_ms": first, f"turn_{name}_ms": turn}
    return rounds


@asynccontextmanager
async def _slowed(browser: Browser, cookies: dict[str, str], url: str) -> AsyncIterator[Page]:
    """Open a page on a new, slowed device that is signed in."""
    async with await browser.new_context(has_touch=True) as device:
        name, value = cookies.popitem()
        await device.add_cookies([{"name": name, "value": value, "url": url}])
        page = await device.new_page()
        tools = await device.new_cdp_session(page)
        await tools.send("Emulation.setCPUThrottlingRate", {"rate": SLOWER})
        yield page


async def _visit(page: Page, address: str, line: SlowLine) -> dict[str, float]:
    before = line.bytes["down"]
    await page.goto(address, wait_until="commit")
    first = await _time_of(page, "ready")
    loaded = line.bytes["down"] - before
    await page.wait_for_load_state("networkidle")
    await page.goto(address, wait_until="commit")
    again = await _time_of(page, "ready")
    await page.evaluate(RESTED)
    await page.locator(".ch.for").tap()
    return {
        "first_visit_ms": first,
        "first_visit_kb": loaded / 1000,
        "later_visit_ms": again,
        "touch_ms": await _time_of(page, "confirmed") - await _time_of(page, "touched"),
    }


async def _time_of(page: Page, name: str) -> float:
    found = await page.wait_for_function("(name) => window[name]", arg=name, polling=100)
    return float(await found.json_value())
