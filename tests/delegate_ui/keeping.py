"""A tablet whose browser can be closed and started again, and what it has stored."""

import asyncio
import json
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from tests.delegate_ui.conftest import LANDSCAPE, Hall, Tablet
from tests.support.browsing import QUICK
from tests.support.pace import PATIENCE, PATIENCE_MS

# Opening a database that is not there would make it, also one deleted a moment after the listing.
RECORDS = """async () => {
  if (!(await indexedDB.databases()).length) return null;
  const done = (request) => new Promise((resolve) => { request.onsuccess = resolve; })
    .then(() => request.result);
  const opening = indexedDB.open('nghitruong.copies');
  opening.onupgradeneeded = () => opening.transaction.abort();
  const gone = new Promise((resolve) => {
    opening.onerror = (event) => { event.preventDefault(); resolve(null); };
  });
  const database = await Promise.race([done(opening), gone]);
  if (database === null) return null;
  const names = await done(database.transaction('records').objectStore('records').getAllKeys());
  database.close();
  return names;
}"""
CACHED = """async () => Object.fromEntries(await Promise.all((await caches.keys()).map(
  async (name) => [name, (await (await caches.open(name)).keys()).map(({ url }) => url)])))"""


@asynccontextmanager
async def switched_on(
    hall: Hall, profile: Path, person: str = "", path: str = "/tablet", **more: Any
) -> AsyncIterator[Tablet]:
    """Start a browser on a profile, straight at the hub's own port; `person` signs in first."""
    size = {"viewport": {"width": LANDSCAPE[0], "height": LANDSCAPE[1]}}
    launch, url = hall.browser.browser_type.launch_persistent_context, hall.hub.url
    context = await launch(profile, **QUICK | size | more, reduced_motion="reduce")
    try:
        secure, until = url.startswith("https"), time.time() + 14 * 3600
        cookies = await asyncio.to_thread(hall.hub.cookies, person) if person else {}
        for name, value in cookies.items():
            cookie: Any = {"name": "__Host-" * secure + name, "value": value, "expires": until}
            await context.add_cookies([cookie | {"url": url, "secure": secure}])
        page = context.pages[0]
        page.set_default_timeout(PATIENCE_MS)
        await page.goto(url + path)
        yield Tablet(page)
    finally:
        await context.close()


async def reloaded_without_hub(hall: Hall, tablet: Tablet) -> None:
    await asyncio.to_thread(hall.hub.kill)
    await tablet.page.reload()


async def counts(tablet: Tablet, words: str) -> None:
    """Wait until the line under the item's documents says this."""
    await tablet.page.locator(".of-count", has_text=words).wait_for()


async def keeps_all(tablet: Tablet, count: int = 3) -> None:
    await counts(tablet, f"Cả kỳ họp: {count} tài liệu, đọc được khi mất mạng")


async def until(tablet: Tablet, script: str) -> None:
    """Wait until a script is true; Playwright's own waiting does not await promises."""
    async with asyncio.timeout(PATIENCE):
        while not await tablet.page.evaluate(script):
            await tablet.page.wait_for_timeout(100)


async def stores(tablet: Tablet, versions: set[int] | None) -> None:
    """Wait until there are records of exactly these versions; None means no database."""
    wanted = json.dumps(versions and sorted(versions), separators=(",", ":"))
    ids = "[...new Set(names.map(Number.parseFloat).filter(Boolean))].sort((a, b) => a - b)"
    found = f"({RECORDS})().then((names) => JSON.stringify(names && {ids}))"
    await until(tablet, f"async () => await {found} === '{wanted}'")
