"""From the hall's device through a real hub, encoder and portal to a player."""

import asyncio
from contextlib import asynccontextmanager, contextmanager
from io import BytesIO

import av
import httpx
import pytest
from playwright.async_api import async_playwright, expect

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.media.gates import Track
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import ResumeSitting, SuspendSitting
from office.documents.tables import paper_items
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.publishing.editions import withdraw
from portal.broadcast.storage import Shelf
from tests.browsing import CHROMIUM
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CHAIR, TECHNICIAN, items, plan
from tests.machine import needs
from tests.media.devices import Grey, Tone
from tests.media.signalling.test_through_hub import BEGUN, ROOM
from tests.media.through_hub import a_hall, reached
from tests.portal.live.published import publish
from tests.ports import free_port

pytestmark = [pytest.mark.long, pytest.mark.timeout(600)]
SECONDS = 120
ITEM = items()[0].id
PLAYING = """it => new Promise(done => { const from = it.currentTime;
  it.ontimeupdate = () => it.currentTime > from + 8 &&
    done([it.videoWidth, it.webkitAudioDecodedByteCount > 0, it.src.slice(0, 4)]) })"""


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


@pytest.fixture
async def council(tmp_path, bundled):
    async with a_council(tmp_path) as made:
        yield made


async def test_the_hub_stops_for_a_break_a_secret_and_a_withdrawal(council):
    await council.until("off")
    with council.change() as tx:
        publish(tx)
    address = await council.on_air()
    await council.desk.ask(SuspendSitting(sitting="B1"))
    await council.stopped("suspended", address)
    await council.desk.ask(ResumeSitting(sitting="B1"))
    address = await council.on_air()
    with council.change() as tx:
        tx.connection.execute(paper_items.insert().values(session=1, item=ITEM))
    await council.stopped("off", address)
    await council.desk.ask(StartItem(item=items()[1].id))
    address = await council.on_air()
    with council.change() as tx:
        publish(tx, planned=items()[2:])
    await council.stopped("off", address)
    await council.desk.ask(StartItem(item=items()[2].id))
    address = await council.on_air()
    with council.change() as tx:
        withdraw(tx, "sessions", "1")
    await council.stopped("off", address)


@pytest.mark.parametrize(
    ("mode", "source"), [("video", "http"), ("audio", "http"), ("video", "blob"), ("audio", "blob")]
)
@needs("chromium")
async def test_it_plays_after_a_press_until_the_sitting_is_closed(council, mode, source):
    with council.change() as tx:
        publish(tx)
    async with async_playwright() as playwright:
        page = await (await playwright.chromium.launch(executable_path=CHROMIUM)).new_page()
        if source == "blob":  # as in a browser without HLS of its own
            await page.add_init_script("HTMLMediaElement.prototype.canPlayType = () => ''")
        await page.goto(f"{council.client.base_url}/live?mode={mode}", timeout=SECONDS * 1000)
        note, media = page.locator("#player b"), page.locator(mode)
        await expect(note).to_be_empty()
        assert not Shelf(council.hub.data / "broadcast").is_wanted()
        await page.locator("#player .gold").click()
        await expect(note).to_contain_text(" s behind", timeout=SECONDS * 1000)
        played = await asyncio.wait_for(media.evaluate(PLAYING), SECONDS)
        assert played == [640 if mode == "video" else None, True, source]
        address = await council.on_air()
        await council.desk.ask(DecidePrivacy(sitting="B1", closed=True, reason="nhân sự"))
        await council.stopped("closed", address)
        await expect(note).to_have_text("Closed sitting: not broadcast", timeout=SECONDS * 1000)
        assert await media.evaluate("it => it.paused && !it.readyState")
