"""What `test_whole.py` shares with other tests."""

import asyncio
from contextlib import asynccontextmanager, contextmanager
from io import BytesIO

import av
import httpx
import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.media.gates import Track
from office.kit.changes import change
from office.kit.database.engine import open_office
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CHAIR, TECHNICIAN, items, plan
from tests.media.devices import Grey, Tone
from tests.media.signalling.through_hub_helpers import BEGUN, ROOM
from tests.media.through_hub import a_hall, reached
from tests.support.ports import free_port

SECONDS = 120
ITEM = items()[0].id


@pytest.fixture(autouse=True)
def loopback(monkeypatch):
    monkeypatch.setattr("aioice.ice.get_host_addresses", lambda **_: ["127.0.0.1"])


class Council:
    def __init__(self, hall, desk, client):
        self.hall, self.hub, self.desk, self.client, self.seat = hall, hall.hub, desk, client, ""

    @contextmanager
    def change(self):
        office = open_office(self.hub.data, self.hub.doors.settings.database_url)
        with change(office, THE_HUB, self.hub.clock.now()) as tx:
            yield tx
        office.dispose()

    async def until(self, state: str) -> dict:
        async with asyncio.timeout(SECONDS):
            while True:
                told = (await self.client.post("/broadcast/seat", data={"seat": self.seat})).json()
                self.seat = told.get("seat", "")
                if told["state"] == state and "unseen" not in told:
                    return told
                await asyncio.sleep(0.3)

    async def on_air(self) -> str:
        """Return the address of the newest segment, which shows the hall."""
        told = await self.until("on")
        playlist = await self.client.get(f"/broadcast/{self.seat}/{told['run']}-video.m3u8")
        address = f"/broadcast/{self.seat}/{playlist.text.split()[-1]}"
        with av.open(BytesIO((await self.client.get(address)).content)) as film:
            assert max(bytes([*film.decode(video=0)][-1].planes[0])) > 100
        return address

    async def stopped(self, state: str, address: str) -> None:
        await self.until(state)
        assert (await self.client.get(address)).status_code == 404
        assert not list(self.hub.data.rglob("*.ts"))


@asynccontextmanager
async def a_council(folder, tracks=None, *before, **more):
    port = free_port()
    chosen = {"PORTAL": "serve", "PORTAL_PORT": port, "BROADCAST": "true", "BROADCAST_DELAY": 3}
    named = {f"NGHITRUONG_{name}": str(it) for name, it in (chosen | more).items()}
    async with (
        a_hall(folder, **named) as hall,
        httpx.AsyncClient(base_url=f"http://127.0.0.1:{port}", timeout=SECONDS) as client,
    ):
        await hall.opens(plan(), *before, BEGUN[0], (CHAIR, StartItem(item=ITEM)))
        desk = await hall.screen(CHAIR, "desk")
        await reached(desk)
        feed = await hall.screen(TECHNICIAN, "desk")
        tracks = tracks or {Track.VOICE: Tone(440), Track.FULL: Grey(160)}
        await feed.publish(ROOM, tracks, place=True)
        yield Council(hall, desk, client)
