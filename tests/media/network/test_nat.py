"""A delegate behind a router at home and a server behind another: heard, or told why not."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import NamedTuple

import httpx
import pytest
from playwright.async_api import Page, expect

from hub.auth.service import Door
from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.speaking.floor import GiveFloorTo
from tests.delegate_ui.conftest import RESTED
from tests.delegate_ui.sitting import CHAIR, REMOTE, TECHNICIAN
from tests.media.at_home import press_due
from tests.media.devices import Tone
from tests.media.from_afar import discussing
from tests.media.network.helpers import TONE, a_browser, a_page
from tests.media.network.routers import PUBLIC, SERVER, Site, council_and_home
from tests.media.networks import Ear, everywhere
from tests.media.screens.afar_helpers import picture
from tests.media.through_hub import Hall, reached
from tests.support.browsing import CHROMIUM
from tests.support.machine import needs
from tests.support.pace import PATIENCE, PATIENCE_MS

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(180),
    pytest.mark.usefixtures("bundled"),
    needs("network namespaces", "nft", "nsenter", "certutil", "chromium"),
]
HALL_TONE = 440


class Sitting(NamedTuple):
    hall: Hall
    council: Site
    home: Site
    tablet: Page  # at home, before joining


@asynccontextmanager
async def a_sitting(folder: Path, **settings: str) -> AsyncIterator[Sitting]:
    """Yield a sitting whose router forwards HTTPS. The test itself runs on the server."""
    async with AsyncExitStack() as stack:
        council, home = stack.enter_context(council_and_home())
        stack.enter_context(council.machine.inside())
        environment = {f"NGHITRUONG_{name.upper()}": value for name, value in settings.items()}
        hall = Hall(folder, NGHITRUONG_MEDIA_HOSTS=SERVER, NGHITRUONG_TLS="true", **environment)
        await stack.enter_async_context(hall)
        origins = [f"https://{host}:{hall.hub.port}" for host in ("127.0.0.1", PUBLIC)]
        hall.hub.environment["NGHITRUONG_ORIGINS"] = ",".join(origins)
        hall.hub.launch = everywhere
        council.forward("tcp", hall.hub.port)
        await discussing(hall)
        command = folder / "browser-at-home"
        there = f"nsenter --net=/run/netns/{home.machine.name} {CHROMIUM}"
        command.write_text(f'#!/bin/sh\nexec {there} "$@"\n')
        command.chmod(0o755)
        browser = await stack.enter_async_context(a_browser(folder / "home", command, hall))
        tablet = await a_page(hall, browser, f"{origins[1]}/tablet", REMOTE, Door.SEAT)
        await reached(await hall.screen(CHAIR, "desk", device="first"))
        yield Sitting(hall, council, home, tablet)


async def shows(page: Page, text: str) -> None:
    await expect(page.get_by_text(text)).to_be_visible(timeout=PATIENCE_MS)


async def technician_reads(hall: Hall) -> list[tuple[str, int, int]]:
    """Return each fault on the technician's page, its port, and how many screens it concerns."""
    cookies = hall.cookies(TECHNICIAN, Door.DESK, "watch")
    async with httpx.AsyncClient(
        cookies=cookies, verify=hall.hub.trust(), trust_env=False, timeout=PATIENCE
    ) as http:
        status = (await http.get(f"{hall.hub.url}/watch/now")).json()
    return [(one["fault"], one["port"], len(one["names"])) for one in status["media_faults"]]


@pytest.mark.parametrize("engine", ["embedded", pytest.param("janus", marks=needs("janus"))])
async def test_voices_cross_both_routers_once_one_port_is_forwarded(
    tmp_path: Path, engine: str
) -> None:
    async with a_sitting(tmp_path, media_engine=engine, media_announced_address=PUBLIC) as sitting:
        hall, council, _, tablet = sitting
        await tablet.get_by_role("button", name="Join remotely").click()
        await shows(tablet, f"UDP port {hall.port} does not answer")
        assert await technician_reads(hall) == [("port_closed", hall.port, 1)]
        await picture(tablet, "port-closed")

        council.forward("udp", hall.port)
        await expect(tablet.get_by_text("do not connect")).to_be_hidden(timeout=PATIENCE_MS)
        assert await technician_reads(hall) == []

        await tablet.evaluate(RESTED)
        await tablet.get_by_role("button", name="Ask to enter").click()
        desk = await hall.screen(CHAIR, "desk")
        await desk.ask(Admit(people=(REMOTE,)))
        technician = await hall.screen(TECHNICIAN, "desk")
        await technician.publish(Party(room="hall"), {Track.VOICE: Tone(HALL_TONE)}, place=True)
        await Ear(tablet).listen(HALL_TONE)

        wall = await hall.screen("W1", "hall")
        loudspeaker = await wall.subscribe(Party(room="hall"), stage=1, voices=0)
        await desk.ask(GiveFloorTo(person=REMOTE))
        await press_due(tablet, "Open microphone and speak")
        await loudspeaker.hears(TONE, 1)


async def test_a_server_without_an_announced_address_is_named_as_the_fault(tmp_path: Path) -> None:
    async with a_sitting(tmp_path) as (hall, council, _, tablet):
        council.forward("udp", hall.port)
        await tablet.get_by_role("button", name="Join remotely").click()
        await shows(tablet, "The server is not set up for people outside")
        address = f"https://{PUBLIC}:{hall.hub.port}/watch"
        watch = await a_page(hall, tablet.context.browser, address, TECHNICIAN, Door.DESK)
        await shows(watch, "Cao Công Văn Nghĩa. The server offers only private addresses")
        await picture(watch, "no-public-address-technician")
        await watch.close()
        await tablet.evaluate(RESTED)
        await tablet.get_by_role("button", name="Ask to enter").click()
        await tablet.locator(".af-card.loss", has_text="not set up").wait_for(timeout=PATIENCE_MS)
        await picture(tablet, "no-public-address")
