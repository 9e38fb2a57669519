"""From the hall's device through a real hub, encoder and portal to a player."""

import asyncio

import pytest
from playwright.async_api import async_playwright, expect

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import ResumeSitting, SuspendSitting
from office.public.publishing.editions import withdraw
from office.sessions.documents.tables import paper_items
from portal.broadcast.storage import Shelf
from tests.hub.meeting.sentences import items
from tests.portal.broadcast.helpers import ITEM, SECONDS, a_council, loopback
from tests.portal.live.published import publish
from tests.support.browsing import CHROMIUM
from tests.support.machine import needs

__all__ = ["loopback"]

pytestmark = [pytest.mark.long, pytest.mark.timeout(600)]
PLAYING = """it => new Promise(done => { const from = it.currentTime;
  it.ontimeupdate = () => it.currentTime > from + 8 &&
    done([it.videoWidth, it.webkitAudioDecodedByteCount > 0, it.src.slice(0, 4)]) })"""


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
