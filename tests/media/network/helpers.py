"""What `test_networks.py` shares with other tests."""

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from playwright.async_api import Browser, Page

from hub.auth.certificates import authority_file
from hub.auth.service import Door
from tests.elsewhere.devices import install_authority
from tests.media.engines.helpers import a_tone
from tests.media.pages import FLAGS
from tests.media.through_hub import Hall
from tests.support.browsing import WHOLE, started

TONE, BACK, SLEEP = 600, 3.0, 6.0


@asynccontextmanager
async def a_browser(home: Path, command: Path, hall: Hall) -> AsyncIterator[Browser]:
    """Give a browser that trusts the hub's authority: without HTTPS it hands out no camera."""
    install_authority(home, authority_file(hall.hub.data / "keys"))
    flags = [*WHOLE["args"], *FLAGS, f"--use-file-for-fake-audio-capture={a_tone(home)}"]
    own = {**os.environ, "HOME": str(home)}
    async with started({"executable_path": command, "args": flags, "env": own}) as browser:
        yield browser


async def a_page(hall: Hall, browser: Browser, address: str, person: str, door: Door) -> Page:
    """Return somebody's screen."""
    context = await browser.new_context(permissions=["camera", "microphone"])
    cookies = await asyncio.to_thread(hall.cookies, person, door, f"{person}-far")
    await context.add_cookies(
        [{"name": name, "value": value, "url": address} for name, value in cookies.items()]
    )
    page = await context.new_page()
    await page.goto(address)
    return page
