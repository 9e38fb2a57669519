"""What `test_figures.py` shares with other tests."""

import asyncio
from collections.abc import Callable
from typing import Any

from httpx import AsyncClient
from prometheus_client.parser import text_string_to_metric_families

from hub.auth.service import Door
from nghitruong.app.metrics import PREFIX
from tests.hub.meeting.sentences import TECHNICIAN
from tests.hub.served import Hub
from tests.support.pace import PATIENCE

TOKEN = "a-token-that-a-scraper-brings-with-it"
EVERY_SECONDS = 0.1
Series = dict[tuple[str, frozenset[tuple[str, str]]], float]


async def asked(hub: Hub, path: str, person: str = "", **headers: str) -> Any:
    """Return the answer to whoever asks for a page."""
    cookies = hub.cookies(person, Door.DESK) if person else {}
    async with AsyncClient(base_url=hub.url, cookies=cookies, timeout=PATIENCE) as browser:
        return await browser.get(path, headers=headers)


async def scraped(hub: Hub) -> str:
    answer = await asked(hub, "/metrics", authorization=f"Bearer {TOKEN}")
    assert answer.status_code == 200
    return str(answer.text)


def series(scrape: str) -> Series:
    """Return every number of a scrape by its name and labels."""
    families = text_string_to_metric_families(scrape)
    return {
        (sample.name.removeprefix(PREFIX), frozenset(sample.labels.items())): sample.value
        for family in families
        for sample in family.samples
    }


def of(found: Series, name: str, **labels: str) -> float:
    return found.get((name, frozenset(labels.items())), 0.0)


async def until(hub: Hub, true: Callable[[Any], bool], person: str = TECHNICIAN) -> Any:
    """Ask as the technician's page does until it shows what is wanted."""
    cookies = hub.cookies(person, Door.DESK)
    async with (
        asyncio.timeout(PATIENCE),
        AsyncClient(base_url=hub.url, cookies=cookies, timeout=PATIENCE) as browser,
    ):
        while not true(now := (await browser.get("/watch/now")).json()):  # noqa: ASYNC110
            await asyncio.sleep(EVERY_SECONDS)  # as the page does
    return now


def one(now: Any, person: str) -> Any:
    return next((row for row in now["devices"] if row["person"] == person), {})
