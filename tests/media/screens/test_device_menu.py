"""Devices are chosen, pulled out, plugged in and refused, in a browser under its ordinary rules."""

import asyncio

import pytest

from hub.auth.service import Door
from hub.meeting.sitting.sittings import ResumeSitting, SuspendSitting
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.sitting import CHAIR, SITTING, TECHNICIAN
from tests.faults.play import until
from tests.media.at_home import from_menu
from tests.media.machines import a_machine, allow_devices
from tests.media.own_devices import EARPHONES, HEADSET, choose, in_the_lobby, row
from tests.media.screens.afar_helpers import SIZES, picture
from tests.media.screens.home_helpers import hall
from tests.media.screens.places_helpers import sends_the_hall
from tests.media.sound_card import LOUDSPEAKER, MICROPHONE
from tests.media.through_hub import Hall
from tests.support.browsing import grave
from tests.support.pace import PATIENCE

__all__ = ["hall"]
pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(180),
    pytest.mark.usefixtures("bundled"),
]


@pytest.mark.long
async def test_choices_are_remembered_and_one_that_is_gone_is_replaced(hall: Hall) -> None:
    async with a_machine() as machine:
        machine.card.plug_microphone(HEADSET)
        machine.card.plug_loudspeaker(EARPHONES)
        home = await in_the_lobby(hall, machine)
        page = home.page
        await choose(page, "micro", HEADSET)
        await page.wait_for_function("() => document.querySelector('.device-choices meter')?.value")
        await choose(page, "loa", EARPHONES)
        await picture(page, "devices-choosing")
        assert await grave(page) == []
        await page.reload()
        await home.press("Tham gia từ xa")
        await row(page, "microphone", HEADSET).wait_for()
        assert set(await page.evaluate("held().map((one) => one.label)")) == {HEADSET}
        assert (await asyncio.gather(machine.card.sounds(EARPHONES), home.press("Phát thử")))[0]
        await row(page, "loudspeaker", "Tăng âm lượng").wait_for()
        assert (await asyncio.gather(machine.card.sounds(EARPHONES), home.press("Nói thử")))[0]
        await home.enter()
        machine.card.unplug(HEADSET)
        await page.get_by_text(f"Đã rút micro “{HEADSET}”. Đang dùng “{MICROPHONE}”").wait_for()
        await page.reload()
        await page.get_by_text(f"Không thấy micro đã chọn “{HEADSET}”. Đang dùng").wait_for()


@pytest.mark.long
async def test_whoever_has_no_device_listens_on_the_loudspeaker_they_choose(hall: Hall) -> None:
    async with a_machine() as in_hall, a_machine() as machine:
        desk = await in_hall.open(hall, "/desk", TECHNICIAN, Door.DESK)
        await allow_devices(desk)
        await sends_the_hall(desk, "nghe được hội trường, chưa thấy hình")
        machine.card.unplug(MICROPHONE)
        home = await in_the_lobby(hall, machine)
        await row(home.page, "microphone", "Chưa thấy micro nào").wait_for()
        await home.enter("Vào chỉ để nghe")
        await home.says("missing")
        assert await machine.card.sounds()
        machine.card.plug_microphone(HEADSET)
        machine.card.plug_loudspeaker(EARPHONES)
        await home.says("closed")
        await from_menu(home.page, "Thiết bị")
        await choose(home.page, "loa", EARPHONES)
        assert await machine.card.sounds(EARPHONES)
        machine.card.unplug(EARPHONES)
        await home.page.get_by_text(f"Đã rút loa “{EARPHONES}”").wait_for()
        assert await machine.card.sounds(LOUDSPEAKER)
        await picture(home.page, "devices-in-meeting")


async def test_a_refusal_is_named_with_its_cure_and_the_cure_works(hall: Hall) -> None:
    async with a_machine(camera=True) as machine:
        page = (await in_the_lobby(hall, machine, SIZES["phone"], allowed=False)).page
        await row(page, "microphone", "Trình duyệt đang chặn micro Bấm biểu tượng").wait_for()
        await page.locator(".gold", has_text="Vào chỉ để nghe").wait_for()
        await picture(page, "devices-refused")
        assert await grave(page) == []
        await allow_devices(page)
        await page.locator(".edge").get_by_text("Micro thu được tiếng").wait_for()


@pytest.mark.long
async def test_whoever_is_refused_every_device_still_votes(hall: Hall) -> None:
    async with a_machine() as machine:
        home = await in_the_lobby(hall, machine, allowed=False)
        await row(home.page, "microphone", "đang chặn").wait_for()
        await home.enter("Vào chỉ để nghe")
        prepared = await home.chair.ask(PrepareVote(title="Nghị quyết", seconds=600))
        await home.chair.ask(OpenVote(vote=str(prepared["number"])))
        await home.press("Tán thành")
        await home.chair.until(lambda parts: parts["vote"]["pressed"] == 1)


@pytest.mark.long
async def test_the_halls_microphone_is_replaced_and_rests_in_a_break(hall: Hall) -> None:
    async with a_machine() as machine:
        card, chair = machine.card, await hall.screen(CHAIR, "desk")
        desk = await machine.open(hall, "/desk", TECHNICIAN, Door.DESK)
        await allow_devices(desk)
        await sends_the_hall(desk, "chưa thấy hình")
        await desk.reload()
        await desk.get_by_role("button", name="Việc khác", exact=True).first.wait_for()
        await until(card.is_recorded, PATIENCE)
        await chair.ask(SuspendSitting(sitting=SITTING))
        await until(lambda: not card.is_recorded(), PATIENCE)
        await chair.ask(ResumeSitting(sitting=SITTING))
        await until(card.is_recorded, PATIENCE)
        card.unplug(MICROPHONE)
        await desk.get_by_text("Người dự từ xa không nghe được hội trường").wait_for()
        await picture(desk, "feed-unplugged")
        card.plug_microphone(HEADSET)
        await row(desk, "microphone", f"{HEADSET} thu được tiếng").wait_for()
        await picture(desk, "feed-replaced")
        assert await grave(desk) == []
