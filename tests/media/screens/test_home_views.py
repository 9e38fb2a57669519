"""Following from afar: the door, the four views, a vote, a break; and those who only watch."""

import asyncio
import json

import pytest
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.sitting.sittings import CloseSitting, SuspendSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.sitting import (
    CHAIR,
    HA,
    INVITEE,
    OBSERVER,
    REMOTE,
    RESOLUTION_TITLE,
    SECRETARY,
    SITTING,
    TECHNICIAN,
)
from tests.media.at_home import SPEAKERS_PICTURE, fits, from_menu, key, press_due, reaches
from tests.media.devices import Grey, Tone
from tests.media.machines import Machine, a_machine, glance
from tests.media.screens.home_helpers import NEIGHBOURS, at_the_door
from tests.media.screens.home_helpers import hall as hall
from tests.media.screens.home_helpers import pytestmark as pytestmark
from tests.media.through_hub import Hall, HybridScreen, reached
from tests.support.pace import PATIENCE

GREYS = {who: 60 + 25 * place for place, who in enumerate(NEIGHBOURS)}
# Whether so many faces stand there, each with the grey that its owner sends.
OWN_FACES = """([greys, count]) => [...document.querySelectorAll('.af-tile.face')].filter((one) => {
  const pen = document.createElement('canvas').getContext('2d');
  pen.drawImage(one.querySelector('video'), 0, 0, 30, 30);
  const sent = (greys[one.querySelector('b').textContent.slice(0, 3)] - 16) * 255 / 219;
  return Math.abs(pen.getImageData(15, 10, 1, 1).data[1] - sent) < 8;
}).length === count"""
BLOCKED = """new Promise((found) => setInterval(() =>
  document.querySelector('.af[data-state=blocked]') && found(true), 50))"""
# The browser's own figures, as on a line that loses every second packet.
LOSSY = """() => {
  const real = RTCPeerConnection.prototype.getStats;
  RTCPeerConnection.prototype.getStats = async function () {
    const all = [...await real.call(this)];
    return new Map(all.map(([id, one]) => [id, {...one, packetsLost: one.packetsReceived}]));
  };
}"""


async def the_hall_sends(hall: Hall) -> HybridScreen:
    feed, chair = await hall.screen(TECHNICIAN, "desk"), await hall.screen(CHAIR, "desk")
    await reached(chair)
    tracks = {Track.VOICE: Tone(440), Track.FULL: Grey(120, 5)}
    await feed.publish(Party(room="hall"), tracks, place=True)
    await chair.ask(GiveFloorTo(person=HA))
    return chair


async def is_seen_at_the_door(page: Page, hall: Hall) -> None:
    await page.get_by_text("Chưa ai xem").wait_for()
    assert await page.get_by_text("đã thấy tên").count() == 0
    desk = await hall.screen(SECRETARY, "desk")
    await desk.send(json.dumps({"say": "saw", "parties": [f"person/{REMOTE}"]}))
    await page.locator(".af-row", has_text="Thư ký đã thấy").get_by_text("Trần Thị Thư").wait_for()
    await page.get_by_text("Chỉ người cho vào thấy được hình này").wait_for()
    await fits(page, "waiting")


async def turns_the_gallery(page: Page, hall: Hall) -> None:
    for who, grey in GREYS.items():
        await (await hall.screen(who)).publish(Party(person=who), {Track.THUMBNAIL: Grey(grey, 3)})
    await from_menu(page, "Lưới")
    await page.wait_for_function(OWN_FACES, arg=[GREYS, 4], polling=200)
    await fits(page, "gallery")
    names = await page.locator(".face b").all_inner_texts()
    await key(page, "Sau").click()
    await page.get_by_text("Trang 2/2").wait_for()
    await page.wait_for_function(OWN_FACES, arg=[GREYS, 2], polling=200)
    assert len({*names, *await page.locator(".face b").all_inner_texts()}) == len(NEIGHBOURS)
    await page.locator(SPEAKERS_PICTURE).wait_for()
    await fits(page, "gallery-second")
    await key(page, "Trước").click()
    await page.get_by_text("Trang 1/2").wait_for()
    assert await page.locator(".face b").all_inner_texts() == names
    await from_menu(page, "Người phát biểu")


async def fills_and_floats(page: Page) -> None:
    await from_menu(page, "Toàn màn hình")
    await page.locator(":root:fullscreen .af.filled .af-band").wait_for()
    await from_menu(page, "Toàn màn hình")
    await page.locator(".af-side").wait_for()
    await from_menu(page, "Cửa sổ nổi")
    await key(page, "Chương trình").click()
    await page.locator(".af.paged video:picture-in-picture").wait_for()
    await from_menu(page, "Cửa sổ nổi")
    await page.wait_for_function("() => !document.pictureInPictureElement")
    await key(page, "Chương trình").click()


async def votes(page: Page, home: Machine, chair: HybridScreen) -> None:
    vote = str((await chair.ask(PrepareVote(title=RESOLUTION_TITLE, seconds=600)))["number"])
    await chair.ask(OpenVote(vote=vote))
    await page.locator(".af-small video:not(.dark)").wait_for()
    assert await home.card.sounds()
    await page.get_by_text("Tiếng hội trường vẫn bật").wait_for()
    await fits(page, "vote")
    await page.locator(".ch.for").click()
    await chair.until(lambda parts: parts["vote"]["pressed"] == 1)
    await chair.ask(CloseVote(vote=vote))
    await chair.ask(DeclareResult(vote=vote))
    await page.locator(".af-page .vd").wait_for()
    await fits(page, "result")
    await key(page, "Về phòng họp").click()


async def test_from_the_door_to_the_end_of_the_sitting(hall: Hall) -> None:
    chair = await the_hall_sends(hall)
    async with a_machine(camera=True) as home:
        page = await at_the_door(home, hall)
        await is_seen_at_the_door(page, hall)
        await chair.ask(Admit(people=(REMOTE, *NEIGHBOURS)))
        await page.locator(SPEAKERS_PICTURE).wait_for()
        await fits(page, "listening")
        await turns_the_gallery(page, hall)
        await votes(page, home, chair)
        await fills_and_floats(page)
        await page.evaluate("document.documentElement.dataset.theme = 'dark'")
        await page.evaluate(LOSSY)
        await reaches(page, "weak")
        await fits(page, "weak")
        await chair.ask(SuspendSitting(sitting=SITTING))
        await page.get_by_text("camera và micro đã tự tắt").wait_for()
        await fits(page, "break")
        await chair.ask(CloseSitting(sitting=SITTING))
        await page.get_by_text("Camera và micro không phát đi").wait_for()


@pytest.mark.long
async def test_a_listener_whose_browser_holds_the_sound_back_touches_once(hall: Hall) -> None:
    chair = await the_hall_sends(hall)
    await chair.ask(Admit(people=(REMOTE,)))
    async with a_machine() as home:
        page = await home.open(hall, "/tablet", REMOTE, Door.SEAT)
        # As a tab that the browser has restored: it was inside, and nobody has touched it.
        await glance(page, "sessionStorage.setItem('nghitruong.inside', 'sound')")
        await page.reload()
        assert await asyncio.wait_for(glance(page, BLOCKED), PATIENCE)
        assert not await home.card.sounds(seconds=1)
        await press_due(page, "Bật tiếng")
        assert await home.card.sounds()
        await page.get_by_text("Dự không có micro").wait_for()
        await fits(page, "no-microphone")


@pytest.mark.parametrize("who", [INVITEE, OBSERVER])
@pytest.mark.long
async def test_whoever_watches_is_asked_for_no_device(hall: Hall, who: str) -> None:
    await the_hall_sends(hall)
    async with a_machine() as machine:
        page = await machine.open(hall, "/tablet", who, Door.SEAT)
        await page.evaluate(
            "() => { navigator.mediaDevices.getUserMedia = () => reportError(Error()) }"
        )
        await key(page, "Xem và nghe").click()
        await page.locator(SPEAKERS_PICTURE).wait_for()
        assert await machine.card.sounds()
        assert await page.locator(".af-microphone, .af-self").count() == 0
        await fits(page, f"watching-{who}")
        await from_menu(page, "Dừng xem")
        await key(page, "Xem và nghe").wait_for()
