"""The door on a real desk: its bell at a loudspeaker, its names, forty at once."""

import asyncio
from pathlib import Path

import pytest
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.sitting import CHAIR, DELEGATES, SECRETARY
from tests.media.devices import Grey
from tests.media.machines import a_machine, glance
from tests.media.screens.lobby_bell_helpers import ARTEFACTS, looks_right, sitting
from tests.media.signalling.lobby_frames_helpers import knocks, seen_by, tells
from tests.media.through_hub import a_hall, reached
from tests.support.browsing import pictured

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(240),
    pytest.mark.usefixtures("bundled"),
]
AT_HOME = DELEGATES[10:50]
NO_BELL = "bấm để bật chuông"
PLAYING = """(count) => [...document.querySelectorAll('.in-lobby .face video')]
  .filter((one) => one.videoWidth > 0).length === count"""


async def reads_untouched(page: Page, words: str) -> None:
    there = f"document.body.innerText.includes({words!r})"
    await glance(page, f"new Promise((done) => setInterval(() => {there} && done(), 100))")


async def test_it_rings_once_touched_and_again_when_the_chair_asks(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as machine:
        await sitting(hall, *AT_HOME[:2])
        desk = await machine.open(hall, "/desk", SECRETARY, Door.DESK)
        await reads_untouched(desk, NO_BELL)
        await pictured(desk, ARTEFACTS / "untouched.png")
        assert await seen_by(await knocks(hall, AT_HOME[0])) == "Trần Thị Thư"
        await desk.locator(".top .who").click()
        assert not await machine.card.sounds(seconds=2)
        rung, _ = await asyncio.gather(machine.card.sounds(), knocks(hall, AT_HOME[1]))
        assert rung
        chair = await machine.open(hall, "/desk", CHAIR, Door.DESK)
        await chair.get_by_role("button", name="2 người chờ vào").click()
        await looks_right(chair, "two")
        await machine.card.falls_silent()
        assert not await machine.card.sounds(seconds=2)
        refer = chair.get_by_role("button", name="Thư ký xem").click()
        assert (await asyncio.gather(machine.card.sounds(), refer))[0]
        await desk.get_by_text("2 chờ thư ký xem").wait_for()
        await pictured(desk, ARTEFACTS / "referred.png")
        await desk.get_by_text("2 chờ thư ký xem").click()
        await desk.get_by_role("button", name="Cho cả 2 vào").click()
        await desk.locator(".lobby-key").wait_for(state="detached")
        assert await desk.get_by_text(NO_BELL).count() == 0


@pytest.mark.long
async def test_of_forty_in_a_vote_only_names_in_sight_are_seen(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as machine:
        await sitting(hall, *AT_HOME)
        homes = [await knocks(hall, who) for who in AT_HOME]
        chair = await hall.screen(CHAIR, "desk")
        asked = await chair.ask(PrepareVote(title="Thông qua chương trình", seconds=300))
        await chair.ask(OpenVote(vote=str(asked["number"])))
        desk = await machine.open(hall, "/desk", SECRETARY, Door.DESK)
        await desk.evaluate("document.documentElement.dataset.theme = 'dark'")
        await seen_by(homes[-1])
        assert "seen" not in homes[0].parts["in_lobby"]["wait"]
        await desk.get_by_role("button", name="40 người chờ vào").click()
        await seen_by(homes[0])
        await looks_right(desk, "forty")
        assert "seen" not in homes[20].parts["in_lobby"]["wait"]
        await desk.get_by_role("button", name="Cho vào").nth(20).click()
        await homes[20].until(lambda parts: parts["own"]["admitted"])
        await desk.get_by_role("button", name="Cho cả 39 vào").click()
        for home in homes:
            await home.until(lambda parts: parts["own"]["admitted"])
        await desk.locator(".lobby-key").wait_for(state="detached")
        await desk.get_by_text("40 đã vào, 0 đang chờ").wait_for()


@pytest.mark.long
async def test_of_ten_faces_nine_show_and_the_tenth_when_one_is_let_in(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as machine:
        await sitting(hall, *AT_HOME[:10])
        await reached(await hall.screen(CHAIR, "desk"))
        for who in AT_HOME[:10]:
            home = await hall.screen(who)
            await home.publish(Party(person=who), {Track.THUMBNAIL: Grey(120, 3)})
            await tells(home, "capture", microphone="closed")
        desk = await machine.open(hall, "/desk", SECRETARY, Door.DESK)
        await desk.get_by_role("button", name="10 người chờ vào").click()
        await desk.wait_for_function(PLAYING, arg=9, polling=200)
        assert await desk.locator(".in-lobby .face video").count() == 9
        await desk.get_by_role("button", name="Cho vào").first.click()
        await desk.get_by_role("button", name="Cho cả 9 vào").wait_for()
        await desk.wait_for_function(PLAYING, arg=9, polling=200)
