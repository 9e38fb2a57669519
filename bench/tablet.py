"""What a delegate feels, on a tablet slowed six times and a line of 1.6 Mbit/s and 150 ms.

A vote is open. The page itself times how long it takes to draw the choices, at a first visit and at
a later one, and from a touch to the hub's confirmation on the screen.
"""

from __future__ import annotations

import asyncio
from statistics import median
from typing import TYPE_CHECKING

from bench.ballots import council, delegates, opened, opening
from bench.slow_line import SlowLine
from tests.browsing import WHOLE, started
from tests.delegate_ui.conftest import RESTED
from tests.hub.served import a_hub
from tests.ports import free_port

if TYPE_CHECKING:
    from pathlib import Path

    from playwright.async_api import Page

    from tests.hub.served import Hub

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
    port = free_port()
    with a_hub(folder / "data", NGHITRUONG_LANGUAGE="vi") as hub:
        hub.environment["NGHITRUONG_ORIGINS"] = f"{hub.url},http://127.0.0.1:{port}"
        hub.prepare(council(VOTERS), *opening(VOTERS))
        rounds = asyncio.run(_rounds(hub.start(), port, QUICK_ROUNDS if quick else ROUNDS))
    return {name: round(median(one[name] for one in rounds)) for name in rounds[0]}


async def _rounds(hub: Hub, port: int, count: int) -> list[dict[str, float]]:
    await opened(hub)
    line, url = SlowLine(hub.port, BITS_A_SECOND, ROUND_TRIP), f"http://127.0.0.1:{port}"
    rounds = []
    async with await asyncio.start_server(line.relay, "127.0.0.1", port), started(WHOLE) as browser:
        for person in delegates(VOTERS)[-count:]:
            async with await browser.new_context(has_touch=True) as device:
                name, value = hub.cookies(person).popitem()
                await device.add_cookies([{"name": name, "value": value, "url": url}])
                await device.add_init_script(STOPWATCH)
                page = await device.new_page()
                tools = await device.new_cdp_session(page)
                await tools.send("Emulation.setCPUThrottlingRate", {"rate": SLOWER})
                rounds.append(await _visit(page, f"{url}/tablet", line))
    return rounds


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
