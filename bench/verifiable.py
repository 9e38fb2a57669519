"""A verifiable vote's times on a tablet six times slower than this machine, in a real browser.

That tablet votes, checks every ballot as a member of the committee, and turns the last key.
All other delegates vote at once, over sockets, which is the worst case for its checking.
Sheets are checked at full speed, because the manual asks for a laptop there.
"""

import asyncio
import sys
from contextlib import AsyncExitStack
from pathlib import Path
from time import perf_counter
from typing import Any

from bench.ballots import council, delegates
from bench.rounds import Unable
from tests.delegate_ui import boxing
from tests.delegate_ui.conftest import RESTED, Hall, Tablet
from tests.delegate_ui.sheet_helpers import marked_by_keyboard
from tests.hub.served import a_hub
from tests.hub.verifiable.council import CHOICES, MEMBERS, Council
from tests.hub.verifiable.room import Room
from tests.support.browsing import WHOLE, started

SLOWER, WAIT_MS = 6, 300_000
# How many vote, how the vote is prepared, and what the simulated delegates mark.
VOTES: dict[str, tuple[int, Any, tuple[str, ...]]] = {
    "choices_85": (85, Council.prepared, CHOICES),
    "choices_500": (500, Council.prepared, CHOICES),
    "election_85": (85, lambda entry: boxing.with_election(entry, 5, 20), ("yxxx" * 5, "xxyx" * 5)),
    "rating_85": (85, lambda entry: entry.prepared(boxing.RATING), ("hcl" * 10, "chh" * 10)),
}
BARS = {"press_ms": 150, "last_key_ms": {"85": 2_000, "500": 20_000}}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the times of one vote of each kind, each on a hub of its own."""
    figures: dict[str, object] = {}
    for name in list(VOTES)[: 1 if quick else None]:
        figures[name] = asyncio.run(_round(folder / name, name))
        print(name, figures[name], file=sys.stderr)
    return {**figures, "bars": BARS}


async def _round(data: Path, name: str) -> dict[str, float]:
    voters, prepare, pressed = VOTES[name]
    with a_hub(data, NGHITRUONG_LANGUAGE="vi") as hub:
        sitting = prepare(Council(hub, present=delegates(voters), planned=council(voters)))
        async with started(WHOLE) as browser, AsyncExitStack() as closing:
            hall = Hall(hub, browser, closing)
            room = await closing.enter_async_context(boxing.seated(hall, sitting, MEMBERS[:1]))
            tablet = await hall.tablet(MEMBERS[0])
            await boxing.seal(room, [tablet], MEMBERS[1:])
            await room.desk.until(lambda parts: not parts["box"]["keyless"])
            tablet.page.set_default_timeout(WAIT_MS)
            tools = await tablet.page.context.new_cdp_session(tablet.page)
            await tools.send("Emulation.setCPUThrottlingRate", {"rate": SLOWER})
            cast = await _casting(room, tablet)
            if sitting.vote.sheet:
                await tools.send("Emulation.setCPUThrottlingRate", {"rate": 1})
            return cast | await _opening(room, tablet, pressed)


def _ms_since(began: float) -> int:
    return round(1000 * (perf_counter() - began))


async def _casting(room: Room, tablet: Tablet) -> dict[str, float]:
    """The ballot is marked at once, so its tracker has to wait for the arithmetic."""
    await tablet.page.evaluate(boxing.STOPWATCH)
    began = perf_counter()
    await boxing.open_vote(room)
    if (sheet := room.council.vote.sheet) is None:
        await boxing.choose(tablet, "for")
    elif sheet.parts:
        await boxing.review(tablet, [0])
    else:
        await marked_by_keyboard(tablet, len(sheet.lines))
        await boxing.review(tablet)
    ready = _ms_since(began)
    await boxing.cast(tablet)
    return {"tracker_ms": ready, "press_ms": round(await tablet.page.evaluate("window.castMs"))}


async def _opening(room: Room, tablet: Tablet, pressed: tuple[str, ...]) -> dict[str, float]:
    began = perf_counter()
    await room.cast(pressed)
    if len((await boxing.close_vote(room))["trackers"]) != len(room.council.present):
        raise Unable("a ballot is missing")
    await boxing.at_step(tablet, "open")
    checked = _ms_since(began)
    await room.turn(MEMBERS[1:2])
    await tablet.page.evaluate(RESTED)
    began = perf_counter()
    await tablet.gold.click()
    await room.box("closed")
    return {"checked_ms": checked, "last_key_ms": _ms_since(began)}
