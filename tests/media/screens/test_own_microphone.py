"""What leaves a delegate's home, and when its microphone and camera are let go."""

import asyncio

import pytest

from hub.auth.service import Door
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import CloseSitting, ResumeSitting, SuspendSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.microphones import CutMicrophone
from tests.delegate_ui.sitting import REMOTE, SITTING
from tests.media.machines import a_machine, glance
from tests.media.own_devices import HEADSET, LEVEL, choose, in_the_lobby, row
from tests.media.pages import touch
from tests.media.screens.afar_helpers import MOVING, hall
from tests.media.sound_card import MICROPHONE
from tests.media.through_hub import Hall
from tests.support.pace import PATIENCE, Pace

__all__ = ["hall"]
pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(180),
    pytest.mark.usefixtures("bundled"),
    pytest.mark.asyncio(loop_scope="session"),
]
SPEAK = "Mở micro, phát biểu"
LEVEL_MOVES = f"new Promise((done) => setInterval(() => {LEVEL} && done(true), 100))"


async def test_the_hall_hears_only_after_the_press_and_through_any_microphone(hall: Hall) -> None:
    async with a_machine() as in_hall, a_machine() as machine:
        await touch(await in_hall.open(hall, "/display", "W1", Door.WALL))
        home = await in_the_lobby(hall, machine)
        await home.enter()
        await home.chair.ask(GiveFloorTo(person=REMOTE))
        await home.page.get_by_role("button", name=SPEAK).wait_for()
        assert not await in_hall.card.sounds(seconds=3)
        await home.press(SPEAK)
        assert await in_hall.card.sounds()
        machine.card.unplug(MICROPHONE)
        await home.says("missing")
        await in_hall.card.falls_silent()
        machine.card.plug_microphone(HEADSET)
        assert await in_hall.card.sounds()
        await home.press("Tắt micro")
        await in_hall.card.falls_silent()
        await home.page.wait_for_function(f"() => {LEVEL}")
        await home.chair.ask(CutMicrophone(person=REMOTE))
        await home.says("closed")


@pytest.mark.long
async def test_a_pause_or_a_reload_is_no_fault_but_a_switch_is(hall: Hall, pace: Pace) -> None:
    async with a_machine() as machine:
        home = await in_the_lobby(hall, machine)
        await row(home.page, "microphone", "thu được tiếng").wait_for()
        machine.card.plug_microphone(HEADSET)
        await choose(home.page, "micro", MICROPHONE)
        await home.enter()
        await home.chair.ask(GiveFloorTo(person=REMOTE))
        await home.press(SPEAK)
        await home.says("open")
        home.said.clear()
        await home.page.reload()
        assert await asyncio.wait_for(glance(home.page, LEVEL_MOVES), PATIENCE)
        assert not await glance(home.page, "navigator.userActivation.hasBeenActive")
        async with machine.card.quiet_room():
            await machine.card.falls_silent("air")
            assert not await machine.card.sounds("air", seconds=6)
        assert set(home.said) == {"open"}
        machine.card.switch(MICROPHONE, on=False)
        await home.says("silent", pace.within(3))
        await home.press(HEADSET)
        await home.says("open")


@pytest.mark.long
async def test_devices_go_off_by_themselves_and_come_back_without_the_door(hall: Hall) -> None:
    async with a_machine(camera=True) as machine:
        home = await in_the_lobby(hall, machine)
        await home.holds("audio", "video")
        await home.press("Tắt hình")
        await home.enter()
        await home.holds("audio")
        await home.chair.ask(SuspendSitting(sitting=SITTING))
        await home.holds()
        await home.chair.ask(ResumeSitting(sitting=SITTING))
        await home.holds("audio")
        wall = await machine.open(hall, "/display", "W1", Door.WALL)
        await home.chair.ask(GiveFloorTo(person=REMOTE))
        await home.press("Bật hình")
        await wall.wait_for_function(MOVING)
        for closed, kinds in ((True, ()), (False, ("audio", "video"))):
            await home.chair.ask(DecidePrivacy(sitting=SITTING, closed=closed, reason="nhân sự"))
            await home.holds(*kinds)
        await home.chair.ask(GiveFloorTo(person=REMOTE))  # closing the doors has ended the speech
        await wall.reload()
        await wall.wait_for_function(MOVING)
        await home.chair.ask(CloseSitting(sitting=SITTING))
        await home.holds()
        await home.says("left")
