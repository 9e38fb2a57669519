"""The network changes, the hub falls, the device sleeps: whoever speaks is soon heard again."""

import asyncio
import os
import signal
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any

import pytest
import pytest_asyncio
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.media.admission import Admit
from hub.meeting.speaking.floor import GiveFloorTo
from tests.delegate_ui.conftest import RESTED
from tests.delegate_ui.sitting import CHAIR, REMOTE
from tests.media.at_home import (
    press_due,
)
from tests.media.from_afar import discussing
from tests.media.network.helpers import BACK, SLEEP, TONE, a_browser, a_page
from tests.media.networks import Ear, Network, a_network, everywhere
from tests.media.pages import touch
from tests.media.through_hub import Hall, reached
from tests.support.browsing import CHROMIUM
from tests.support.pace import Pace

pytestmark = [
    pytest.mark.no_cover,
    pytest.mark.timeout(120),
    pytest.mark.usefixtures("bundled"),
    pytest.mark.asyncio(loop_scope="session"),
]


class Afar:
    """A delegate who speaks in a browser far away, and the wall of the hall that hears them."""

    def __init__(self, hall: Hall, network: Network, page: Page, ear: Ear) -> None:
        self.hall, self.network, self.page, self.ear = hall, network, page, ear

    async def floor(self) -> Any:
        """Return whose speech it is, since when and until when, and which page it comes from."""
        desk = await self.hall.screen(CHAIR, "desk", device=f"desk-{time.monotonic()}")
        await desk.until(lambda parts: "ends_at" in parts.get("floor", {}).get("speech", {}))
        speech = desk.parts["floor"]["speech"]
        await desk.leave()
        return speech, await self.page.evaluate("performance.timeOrigin")

    async def keeps(self, before: Any) -> float:
        """See that speech and page are the same and no time is lost; return the seconds gained."""
        (was, loaded), (speech, page) = before, await self.floor()
        assert (speech | {"ends_at": was["ends_at"]}, page) == (was, loaded)
        assert was["ends_at"] <= speech["ends_at"] <= time.time() * 1e6 + speech["allowed"]
        return float(speech["ends_at"] - was["ends_at"]) / 1e6


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def afar(tmp_path_factory: pytest.TempPathFactory, bundled: None) -> AsyncIterator[Afar]:
    folder = tmp_path_factory.mktemp("afar")
    async with AsyncExitStack() as stack:
        network = stack.enter_context(a_network())
        hall = await stack.enter_async_context(a_far_hall(folder, network))
        near = await stack.enter_async_context(a_browser(folder / "near", CHROMIUM, hall))
        there = network.browser(folder)
        far = await stack.enter_async_context(a_browser(folder / "far", there, hall))
        home = f"https://{network.home}:{hall.hub.port}"
        tablet = await a_page(hall, far, f"{home}/tablet", REMOTE, Door.SEAT)
        wall = await a_page(hall, near, f"{hall.hub.url}/display", "W1", Door.WALL)
        await touch(wall)
        await speaks(hall, tablet)
        one = Afar(hall, network, tablet, Ear(wall))
        await one.ear.listen(TONE)
        yield one


@asynccontextmanager
async def a_far_hall(folder: Path, network: Network) -> AsyncIterator[Hall]:
    """Give a hub that is reached from afar, in the middle of a discussion."""
    hosts = f"127.0.0.1,{network.home}"
    async with Hall(folder, NGHITRUONG_MEDIA_HOSTS=hosts, NGHITRUONG_TLS="true") as hall:
        hub = hall.hub
        hub.launch = everywhere
        origins = (f"https://{host}:{hub.port}" for host in ("127.0.0.1", network.home))
        hub.environment["NGHITRUONG_ORIGINS"] = ",".join(origins)
        yield await discussing(hall)


async def speaks(hall: Hall, tablet: Page) -> None:
    """Go through the lobby, be let in, and be given the floor."""
    desk = await hall.screen(CHAIR, "desk")
    await reached(desk)
    await tablet.get_by_role("button", name="Join remotely").click()
    await tablet.wait_for_function("() => document.querySelector('meter')?.value > 5")
    await tablet.evaluate(RESTED)
    await tablet.get_by_role("button", name="Ask to enter").click()
    await desk.ask(Admit(people=(REMOTE,)))
    await desk.ask(GiveFloorTo(person=REMOTE))
    await press_due(tablet, "Open microphone and speak")
    await desk.leave()


@pytest.mark.long
async def test_another_network_is_heard_within_three_seconds(afar: Afar, pace: Pace) -> None:
    before = await afar.floor()
    for way in (2, 1):
        silent = await afar.ear.silence(afar.network.change(way))
        assert silent < pace.bar(BACK)
    assert await afar.keeps(before) < pace.bar(2 * BACK)


@pytest.mark.long
async def test_a_device_that_slept_and_woke_elsewhere_is_heard_again(
    afar: Afar, pace: Pace
) -> None:
    before, sleeping = await afar.floor(), afar.network.processes()
    for process in sleeping:
        os.kill(process, signal.SIGSTOP)
    afar.network.change(2)
    await afar.ear.page.wait_for_function(f"() => Date.now() / 1000 > heard.at(-1) + {SLEEP}")
    woke = time.time()
    for process in sleeping:
        os.kill(process, signal.SIGCONT)
    silent = await afar.ear.silence(woke)
    assert silent < pace.bar(BACK)
    afar.network.change(1)
    assert SLEEP - 1 < await afar.keeps(before) < SLEEP + pace.bar(2 * BACK)


@pytest.mark.long
async def test_a_hub_that_falls_and_starts_again_is_hardly_heard(afar: Afar, pace: Pace) -> None:
    before = await afar.floor()
    fell = time.time()
    await asyncio.to_thread(afar.hall.hub.kill)
    await asyncio.to_thread(afar.hall.hub.start)
    silent = await afar.ear.silence(fell, 6.0)
    assert silent < pace.bar(BACK)
    assert await afar.keeps(before) < pace.bar(2 * BACK)


@pytest.mark.long
async def test_sound_that_falls_is_back_within_three_seconds(afar: Afar, pace: Pace) -> None:
    before = await afar.floor()
    fell = time.time()
    afar.hall.kill_media()
    silent = await afar.ear.silence(fell)
    assert silent < pace.bar(BACK)
    assert await afar.keeps(before) < pace.bar(2 * BACK)
