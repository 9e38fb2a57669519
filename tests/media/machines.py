"""Somebody's own computer: a browser under its ordinary rules, a camera, and a sound card."""

import asyncio
import os
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from playwright.async_api import Browser, Page, async_playwright

from hub.auth.service import Door
from tests.media.sound_card import VOICE, SoundCard, sound_card
from tests.media.through_hub import Hall
from tests.support.browsing import CHROMIUM, ORDINARY
from tests.support.machine import require
from tests.support.pace import PATIENCE_MS

CAMERA = "--use-fake-device-for-media-stream=fps=5"


class Machine:
    """Its pages have cookies of their own each, and share its devices."""

    def __init__(self, browser: Browser, card: SoundCard) -> None:
        self.browser, self.card = browser, card

    async def open(
        self, hall: Hall, path: str, person: str, door: Door, size: tuple[int, int] = (1366, 768)
    ) -> Page:
        """Open a page that nobody has touched, and that has no leave to use any device."""
        page = await self.browser.new_page(viewport={"width": size[0], "height": size[1]})
        cookies = await asyncio.to_thread(hall.hub.cookies, person, door, f"{person}-{path}")
        await page.context.add_cookies(
            [{"name": name, "value": value, "url": hall.hub.url} for name, value in cookies.items()]
        )
        page.set_default_timeout(PATIENCE_MS)
        await page.goto(f"{hall.hub.url}{path}")
        return page


async def allow_devices(page: Page) -> None:
    """Answer the browser's question for camera and microphone with "Allow"."""
    await page.context.grant_permissions(["camera", "microphone"])


async def glance(page: Page, expression: str) -> Any:
    """Evaluate without touching: to a browser, Playwright's `evaluate` and locators are a touch."""
    line = await page.context.new_cdp_session(page)
    asked = {"expression": expression, "awaitPromise": True, "returnByValue": True}
    answer = await line.send("Runtime.evaluate", asked)
    await line.detach()
    assert "exceptionDetails" not in answer, answer
    return answer["result"].get("value")


@asynccontextmanager
async def a_machine(*, camera: bool = False, browser: Path = CHROMIUM) -> AsyncIterator[Machine]:
    """Give a machine; with Chromium's own camera come its own microphones, not the card's."""
    require("chromium")
    # A short name, as a socket's path must have.
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name:
        home = Path(name)
        eye = [CAMERA, f"--use-file-for-fake-audio-capture={home / VOICE}"] if camera else []
        async with sound_card(home) as card, async_playwright() as playwright:
            first = await playwright.chromium.launch_persistent_context(
                home / "profile",
                executable_path=browser,
                ignore_default_args=True,
                args=[*ORDINARY, *eye, f"--user-data-dir={home}/profile", "about:blank"],
                env={**os.environ, "HOME": name, "PULSE_SERVER": card.server},
            )
            assert first.browser is not None
            machine = Machine(first.browser, card)
            yield machine
            await first.close()
