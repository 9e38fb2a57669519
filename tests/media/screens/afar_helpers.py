"""What `test_afar.py` shares with other tests."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio
from playwright.async_api import Browser, Page

from hub.auth.service import Door
from tests.delegate_ui.conftest import RESTED
from tests.media.engines.helpers import a_tone
from tests.media.from_afar import discussing
from tests.media.pages import talking_browser, touch
from tests.media.through_hub import Hall, a_hall
from tests.support.browsing import pictured
from tests.support.pace import PATIENCE_MS

ARTEFACTS = Path(__file__).resolve().parents[3] / "artefacts/afar"
SIZES = {"tablet": (1280, 800), "portrait": (800, 1280), "phone": (390, 844)}
# What the wall lets the hall hear: the loudest frequency of all voices that come.
LISTEN = """() => {
  const sound = new AudioContext();
  const voices = [...document.querySelectorAll(".behind audio")];
  const all = voices.flatMap((one) => one.srcObject?.getAudioTracks() ?? []);
  const ear = new AnalyserNode(sound, {fftSize: 8192, smoothingTimeConstant: 0});
  for (const track of all) sound.createMediaStreamSource(new MediaStream([track])).connect(ear);
  window.hertz = () => {
    const powers = new Float32Array(ear.frequencyBinCount);
    ear.getFloatFrequencyData(powers);
    const loudest = powers.indexOf(Math.max(...powers));
    return powers[loudest] > -60 ? loudest * sound.sampleRate / ear.fftSize : 0;
  };
}"""
MOVING = """() => {
  const film = document.querySelector(".w-camera video");
  return film?.videoWidth > 300 && film.getVideoPlaybackQuality().totalVideoFrames > 5;
}"""


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def talking(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Browser]:
    async with talking_browser(a_tone(tmp_path_factory.mktemp("sound"))) as browser:
        yield browser


@pytest_asyncio.fixture(loop_scope="session")
async def hall(tmp_path: Path) -> AsyncIterator[Hall]:
    """A discussion under way; a delegate takes part alone, from afar."""
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall:
        yield await discussing(hall)


class Screens:
    """Pages of people before the hub, each on a device of its own."""

    def __init__(self, hall: Hall, browser: Browser, script: str = "") -> None:
        self.hall, self.browser, self.script = hall, browser, script

    async def open(self, path: str, person: str, door: Door, size: tuple[int, int]) -> Page:
        context = await self.browser.new_context(
            viewport={"width": size[0], "height": size[1]}, permissions=["camera", "microphone"]
        )
        cookies = await asyncio.to_thread(self.hall.hub.cookies, person, door, f"{person}-{path}")
        url = self.hall.hub.url
        await context.add_cookies(
            [{"name": name, "value": value, "url": url} for name, value in cookies.items()]
        )
        await context.add_init_script(self.script)
        page = await context.new_page()
        page.set_default_timeout(PATIENCE_MS)
        await page.goto(f"{url}{path}")
        if door is Door.WALL:
            await touch(page)
        return page

    async def close(self) -> None:
        for context in self.browser.contexts:
            await context.close()


@pytest_asyncio.fixture(loop_scope="session")
async def screens(hall: Hall, talking: Browser) -> AsyncIterator[Screens]:
    made = Screens(hall, talking)
    yield made
    await made.close()


async def picture(page: Page, name: str) -> None:
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    await pictured(page, ARTEFACTS / f"{name}.png")


async def entered(tablet: Page) -> None:
    """Go through the lobby."""
    await tablet.get_by_role("button", name="Tham gia từ xa").click()
    await tablet.wait_for_function("() => document.querySelector('meter')?.value > 5")
    await tablet.evaluate(RESTED)
    await tablet.get_by_role("button", name="Xin vào phòng họp").click()


async def let_in(desk: Page) -> None:
    """See who waits before the door, and let them in."""
    await desk.get_by_role("button", name="người chờ vào").click()
    await picture(desk, "desk-waiting")
    await desk.get_by_role("button", name="Cho vào").click()


async def hears(wall: Page, hertz: int) -> None:
    await wall.wait_for_function(f"() => Math.abs(window.hertz() - {hertz}) < 15")
