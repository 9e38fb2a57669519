"""What `test_afar.py` shares with other tests."""

import asyncio

from playwright.async_api import Page

from hub.catalogue import text
from nghitruong.demo.afar.screen import MediaScreen
from tests.delegate_ui.conftest import RESTED
from tests.media.devices import until
from tests.media.machines import allow_devices, glance
from tests.media.screens.afar_helpers import entered
from tests.support.pace import PATIENCE

FRAMES = """Math.max(0, ...[...document.querySelectorAll("video")]
  .filter((one) => one.videoWidth === 960 && one.checkVisibility())
  .map((one) => one.getVideoPlaybackQuality().totalVideoFrames))"""


async def enter(page: Page) -> None:
    """Come in from home, or from a room, with microphone and camera."""
    await allow_devices(page)
    await page.get_by_role("button", name=text("vi", "hybrid.join")).wait_for()
    await page.evaluate(RESTED)  # a gold key that has just appeared takes no press
    await entered(page)


async def moves(page: Page) -> None:
    """Wait until a page shows a made-up camera large, picture after picture."""
    counts: set[int] = set()
    async with asyncio.timeout(PATIENCE):
        while len(counts) < 5:
            counts.add(await glance(page, FRAMES))
            await asyncio.sleep(0.1)


async def hall_hears(desk: MediaScreen, party: str) -> None:
    def voice() -> dict[str, str]:
        return dict(desk.told.get("audibility", {}).get("voices", {}).get(party, {}))

    await until(lambda: voice().get("state") == "heard")
