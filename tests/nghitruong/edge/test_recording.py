"""Whoever looks at a screen of an edge is told, too, that the sitting is being recorded."""

import asyncio
import os
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from hub.auth.service import Door
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import by_command
from tests.media.devices import Tone
from tests.media.through_hub import HybridScreen, media_process
from tests.nghitruong.edge.conftest import Halls
from tests.nghitruong.edge.edges import Edge, wall
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(120)]

OFF = {"on": False}


def begun(halls: Halls) -> Edge:
    """Start a hub that records the sitting, and an edge that it feeds."""
    hub = halls.hubs[0]
    hub.launch = by_command
    hub.environment |= {
        "NGHITRUONG_MEDIA": "serve",
        "NGHITRUONG_MEDIA_PORT": str(free_port()),
        "NGHITRUONG_MEDIA_HOSTS": "127.0.0.1",
    }
    hub.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
    hub.start()
    return halls.edges[0].start()


def before(edge: Edge, kind: str, cookies: dict[str, str] | None = None) -> HybridScreen:
    """Return a screen of an edge that keeps what it is told of recording."""
    url = f"ws://127.0.0.1:{edge.port}/live?screen={kind}"
    return HybridScreen(url, cookies or {}, edge.url)


@asynccontextmanager
async def sounding(halls: Halls) -> AsyncIterator[None]:
    """Let the technician send the hall's sound, once the recorder waits for some."""
    hub = halls.hubs[0]
    url = f"ws://127.0.0.1:{hub.port}/live?screen=desk"
    async with HybridScreen(url, hub.cookies("T1", Door.DESK, "T1"), hub.url) as desk:
        await desk.until(
            lambda parts: parts.get("link", {}).get("recording") == "nothing", PATIENCE
        )
        assert not desk.parts.get("recording", OFF)["on"]
        device = await desk.publish(Party(room="hall"), {Track.VOICE: Tone(440)}, place=True)
        try:
            yield
        finally:
            await device.close()


async def says(on: bool, *screens: HybridScreen) -> None:
    """Wait until each of them shows the mark, or has stopped showing it."""
    for screen in screens:
        await screen.until(lambda parts: parts.get("recording", OFF)["on"] == on, PATIENCE)


@pytest.mark.long
async def test_the_mark_comes_and_goes_at_an_edge_as_it_does_in_the_hall(
    halls: Halls, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aioice.ice.get_host_addresses", lambda **_: ["127.0.0.1"])
    edge = await asyncio.to_thread(begun, halls)
    cookie = wall(halls.hubs[0])
    async with (
        halls.hubs[0].screen(CHAIR, "desk") as desk,
        before(edge, "hall", cookie) as hall,
        before(edge, "public") as public,
        sounding(halls),
    ):
        await says(True, hall, public)
        async with before(edge, "hall", cookie) as late:
            await says(True, late)
        await desk.ask(DecidePrivacy(sitting="B1", closed=True, reason="công tác nhân sự"))
        await says(False, hall, public)
        await desk.ask(DecidePrivacy(sitting="B1", closed=False, reason="công tác nhân sự"))
        await says(True, hall, public)
        os.kill(media_process(halls.hubs[0].data), signal.SIGKILL)
        await says(False, hall, public)
        async with sounding(halls):
            await says(True, hall, public)
