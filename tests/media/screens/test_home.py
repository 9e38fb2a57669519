"""A delegate's turn at home, on machines with sound cards and browsers under their usual rules."""

import json
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from msgspec.structs import replace
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.media.admission import Admit
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor, GiveFloorTo
from hub.meeting.speaking.microphones import CutMicrophone
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.conftest import RESTED
from tests.delegate_ui.sitting import (
    CHAIR,
    DISCUSSION,
    OPERATOR,
    REMOTE,
    RESOLUTION_TITLE,
    SITTING,
    council,
)
from tests.media.at_home import fits, from_menu, key, opens_microphone, press_due, reaches
from tests.media.machines import Machine, a_machine, allow_devices
from tests.media.pages import touch
from tests.media.screens.test_afar import entered
from tests.media.sound_card import MICROPHONE
from tests.media.through_hub import Hall, HybridScreen, a_hall

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(240),
    pytest.mark.usefixtures("bundled", "loopback"),
]
NEIGHBOURS = tuple(f"D{number}" for number in range(70, 76))
LONG = "Công Tằng Tôn Nữ Nguyễn Hoàng Phương Thảo"
CLEARLY = "Hội trường nghe rõ"


@pytest.fixture
async def hall(tmp_path: Path) -> AsyncIterator[Hall]:
    """A discussion under way; seven delegates with long names are at home."""
    planned, afar = council(quorum_needed=False), (REMOTE, *NEIGHBOURS)
    people = tuple(
        replace(one, name=f"{one.id} {LONG}", room="ks", seat=None) if one.id in afar else one
        for one in planned.people
        if one.id != OPERATOR
    )
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall:
        yield await hall.opens(
            replace(planned, people=people),
            (CHAIR, OpenSitting(sitting=SITTING)),
            *((who, CheckIn(sitting=SITTING)) for who in afar),
            (CHAIR, StartItem(item=DISCUSSION)),
            (CHAIR, OpenRegistration()),
        )


async def at_the_door(machine: Machine, hall: Hall) -> Page:
    page = await machine.open(hall, "/tablet", REMOTE, Door.SEAT)
    await allow_devices(page)
    await entered(page)
    await reaches(page, "waiting")
    return page


async def is_called(page: Page, chair: HybridScreen) -> None:
    await chair.until(lambda parts: parts["floor"]["order"])
    await chair.ask(GiveFloor(request=chair.parts["floor"]["order"][0]))
    await reaches(page, "called")


async def puts_the_turn_off(page: Page, chair: HybridScreen) -> None:
    await press_due(page, "Đăng ký phát biểu")
    await is_called(page, chair)
    await fits(page, "called")
    await key(page, "Xin phát biểu sau").click()
    await key(page, "Rút đăng ký").wait_for()
    await is_called(page, chair)


async def mutes_on_other_pages(page: Page, chair: HybridScreen) -> None:
    await key(page, "Chương trình").click()
    await page.keyboard.press("Control+d")
    voice = f"person/{REMOTE}"
    await chair.until(lambda parts: parts["audibility"]["voices"][voice]["state"] == "muted")
    assert await page.get_by_text(CLEARLY).count() == 0
    await fits(page, "muted-programme")
    await from_menu(page, "Thiết bị")
    await press_due(page, "Mở lại micro")
    await reaches(page, "heard")
    await fits(page, "devices")
    await key(page, "Trở lại").click()


async def takes_the_spare(page: Page, home: Machine, chair: HybridScreen) -> None:
    home.card.plug_microphone("Headset")
    home.card.switch(MICROPHONE, on=False)
    await page.locator(".gold", has_text="Headset").wait_for()
    await chair.send(json.dumps({"say": "remind", "party": f"person/{REMOTE}"}))
    await page.get_by_text("Bàn chủ tọa nhắc").wait_for()
    await fits(page, "silent")
    await press_due(page, "Headset")
    await page.get_by_text(CLEARLY).wait_for()
    assert await page.get_by_text("Bàn chủ tọa nhắc").count() == 0


async def mutes_in_a_vote(page: Page, chair: HybridScreen) -> None:
    vote = str((await chair.ask(PrepareVote(title=RESOLUTION_TITLE, seconds=600)))["number"])
    await chair.ask(OpenVote(vote=vote))
    await page.locator(".cover").get_by_role("button", name="Tắt micro").click()
    await page.locator(".af-small").get_by_role("timer").wait_for()
    await fits(page, "vote-speaking")
    await key(page, "Mở micro").click()
    await chair.ask(AnnulVote(vote=vote, reason="Mở nhầm"))
    await key(page, "Về phòng họp").click()


async def ends_the_speech(page: Page, chair: HybridScreen) -> None:
    await page.evaluate(RESTED)
    await page.locator(".gold", has_text="Kết thúc phát biểu").hover()
    await page.mouse.down()
    await chair.until(lambda parts: "speech" not in parts["floor"])
    await page.mouse.up()


async def is_cut(page: Page, chair: HybridScreen) -> None:
    await chair.ask(GiveFloorTo(person=REMOTE))
    await opens_microphone(page)
    await chair.ask(CutMicrophone(person=REMOTE))
    await page.get_by_text("Ngắt lúc").wait_for()
    assert await page.locator(".edge .gold").count() == 0
    await fits(page, "cut")
    await key(page, "Gửi ý kiến bằng văn bản").click()
    await fits(page, "writing")
    await key(page, "Trở lại").click()
    await chair.ask(EndSpeech(speech=chair.parts["floor"]["speech"]["id"]))
    await page.get_by_text("Chủ tọa đã ngắt micro").wait_for(state="detached")
    await press_due(page, "Đăng ký phát biểu")
    await key(page, "Rút đăng ký").wait_for()


@pytest.mark.long
async def test_a_turn_from_the_call_to_its_end(hall: Hall) -> None:
    chair = await hall.screen(CHAIR, "desk")
    async with a_machine() as home, a_machine() as pc:
        page = await at_the_door(home, hall)
        await chair.ask(Admit(people=(REMOTE,)))
        await puts_the_turn_off(page, chair)
        await opens_microphone(page)
        await reaches(page, "loudspeaker")
        assert await page.get_by_text(CLEARLY).count() == 0
        await fits(page, "loudspeaker")
        await touch(await pc.open(hall, "/display", "W1", Door.WALL))
        await page.get_by_text(CLEARLY).wait_for()
        assert await pc.card.sounds()
        await fits(page, "heard")
        await mutes_on_other_pages(page, chair)
        await takes_the_spare(page, home, chair)
        await mutes_in_a_vote(page, chair)
        await ends_the_speech(page, chair)
        await is_cut(page, chair)
        await from_menu(page, "Rời phòng họp")
        await page.locator(".gold", has_text="Tham gia từ xa").wait_for()
