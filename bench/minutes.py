"""How long after the gavel the minutes of a session of 5,000 events are there.

The clock starts when the chair's desk asks to close the sitting. A secretary then opens the page
and fetches the DOCX and the PDF with its annexes, one after the other. Nothing is warm.
"""

import asyncio
import time
from pathlib import Path
from statistics import median

import httpx

from bench.ballots import council, delegates, opening
from bench.long_sitting import acts
from bench.rounds import Unable
from hub.auth.service import Door
from hub.meeting.sitting.sittings import CloseSitting
from tests.hub.meeting.sentences import CHAIR, SECRETARY
from tests.hub.served import Hub, a_hub

VOTERS, EVENTS, ROUNDS, WAIT_SECONDS = 85, 5_000, 3, 120
MINUTES = "/office/sessions/1/minutes"
WANTED = {"page_s": MINUTES, "docx_s": f"{MINUTES}/file", "pdf_s": f"{MINUTES}/file?pdf"}
BARS = {"pdf_s": 10}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the medians of the seconds since the gavel, each round on a hub of its own."""
    rounds = [_round(folder / str(number)) for number in range(1 if quick else ROUNDS)]
    figures = {name: round(median(entry[name] for entry in rounds), 1) for name in rounds[0]}
    return {**figures, "bars": BARS}


def _round(data: Path) -> dict[str, float]:
    with a_hub(data) as hub:
        opened, present, _ = opening(VOTERS)
        hub.prepare(council(VOTERS), present, opened, *acts(delegates(VOTERS), EVENTS))
        hub.start()
        cookies = hub.cookies(SECRETARY, Door.DESK)
        with httpx.Client(base_url=hub.url, cookies=cookies, timeout=WAIT_SECONDS) as browser:
            began, events = asyncio.run(_gavel(hub))
            took = {name: _fetched_at(browser, path) - began for name, path in WANTED.items()}
    return {"events": events, **took}


def _fetched_at(browser: httpx.Client, path: str) -> float:
    if browser.get(path).status_code != httpx.codes.OK:
        raise Unable(f"{path} was refused")
    return time.monotonic()


async def _gavel(hub: Hub) -> tuple[float, int]:
    async with hub.screen(CHAIR, "desk") as desk:
        began = time.monotonic()
        return began, int((await desk.ask(CloseSitting(sitting="B1")))["number"])
