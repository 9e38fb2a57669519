"""The hall hears, or is told that it doesn't: ordinary browsers, listened to at the loudspeaker."""

import asyncio
from contextlib import suppress
from pathlib import Path

import pytest
from msgspec.structs import replace

from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.microphones import CutMicrophone
from tests.delegate_ui.sitting import CHAIR, REMOTE, SITTING, TECHNICIAN, council
from tests.faults.play import until
from tests.media.devices import Tone
from tests.media.machines import a_machine
from tests.media.pages import touch
from tests.media.screens.afar_helpers import picture
from tests.media.screens.wall_sound_helpers import SPEAKER, hall, pytestmark, speaking
from tests.media.sound_card import LOUDSPEAKER
from tests.media.through_hub import Hall, reached
from tests.media.walls import Wall, a_wall, browser_with_policy
from tests.room_display.measuring import cut, lines, overlapping
from tests.support.browsing import grave
from tests.support.pace import PATIENCE

__all__ = ["hall", "pytestmark"]

PAGE = "[data-scene=sound]"


@pytest.mark.long
async def test_in_a_sitting_the_wall_keeps_its_scene_and_a_key_brings_the_voice(hall: Hall) -> None:
    chair = await speaking(hall, camera=True)
    async with a_machine() as machine:
        wall = await a_wall(machine, hall)
        await wall.says(state="blocked", sounding=[], moving=[SPEAKER.key])
        await wall.shows("[data-scene=camera]")
        assert not await machine.card.sounds(seconds=1)
        await picture(wall.page, "wall-no-sound")
        await wall.page.keyboard.press("Space")
        await wall.says(state="plays", sounding=[SPEAKER.key])
        assert await machine.card.sounds()
        assert await wall.page.locator(PAGE).count() == 0
        await wall.page.keyboard.press("Shift+K")
        await wall.page.get_by_text("nhận được từ 1 nơi").wait_for()
        await picture(wall.page, "wall-sound-asked")
        await wall.page.keyboard.press("Escape")
        await wall.shows("[data-scene=camera]")
        await chair.ask(CutMicrophone(person=REMOTE))
        await wall.says(state="plays", sounding=[])
        await wall.reload()
        await wall.says(state="blocked")


def said_while_killed(hall: Hall, wall: Wall) -> bool:
    """Kill the media process anew: one that is back at once falls between two reports of a wall."""
    with suppress(ValueError, ProcessLookupError):  # none is there just now
        hall.kill_media()
    return "unconnected" in wall.states


async def test_before_a_sitting_one_touch_rings_the_loudspeaker(hall: Hall) -> None:
    chair = await (await hall.opens(council())).screen(CHAIR, "desk")
    async with a_machine() as machine:
        wall = await a_wall(machine, hall)
        await wall.says(state="blocked")
        await wall.page.get_by_text("đã thông với máy chủ").wait_for()
        await wall.page.get_by_text("hình thử đang chạy").wait_for()
        await picture(wall.page, "wall-sound")
        rings = asyncio.create_task(machine.card.sounds())
        assert await grave(wall.page) + await cut(wall.page) == []
        assert overlapping(await lines(wall.page)) == []
        assert not rings.done()
        await wall.page.get_by_role("button", name="Chạm vào màn hình một lần").click()
        assert await rings
        await wall.says(state="plays")
        await wall.page.get_by_text("trình duyệt đã cho phát").wait_for()
        await chair.ask(OpenSitting(sitting=SITTING))
        await wall.shows("[data-scene=welcome]")
        await wall.says(state="plays")  # a wall reports only changes
        wall.states.clear()
        await until(lambda: said_while_killed(hall, wall), PATIENCE)
        await wall.says(state="plays")


@pytest.mark.long
async def test_a_wall_without_a_loudspeaker_says_so(hall: Hall) -> None:
    await hall.opens(council())
    async with a_machine() as machine:
        for output in (LOUDSPEAKER, "air"):
            machine.card.unplug(output)
        wall = await a_wall(machine, hall)
        await wall.shows(PAGE)
        await touch(wall.page)
        await wall.says(state="no_device")
        await wall.page.get_by_text("máy này không thấy loa nào").wait_for()
        machine.card.plug_loudspeaker(LOUDSPEAKER)
        await wall.says(state="plays")


@pytest.mark.long
async def test_a_session_with_nobody_afar_is_not_nagged(hall: Hall) -> None:
    planned = council()
    here = tuple(one for one in planned.people if one.room == "hall" and not one.represents)
    await hall.opens(replace(planned, people=here))
    async with a_machine() as machine:
        wall = await a_wall(machine, hall)
        await wall.says(state="blocked")
        await wall.shows("[data-scene=welcome]")
        assert await wall.page.locator(PAGE).count() == 0


@pytest.mark.long
async def test_the_display_of_a_commune_plays_the_hall_after_a_touch(hall: Hall) -> None:
    await hall.opens(
        council(), (CHAIR, OpenSitting(sitting=SITTING)), (CHAIR, Admit(places=("ks",)))
    )
    technician = await hall.screen(TECHNICIAN, "desk")
    await reached(technician)
    await technician.publish(Party(room="hall"), {Track.VOICE: Tone(600)}, place=True)
    async with a_machine() as machine:
        wall = await a_wall(machine, hall, "?room=ks")
        await wall.says(state="blocked")
        await touch(wall.page)
        await wall.says(state="plays", sounding=["room/hall"])
        assert await machine.card.sounds()


async def test_with_the_policy_an_untouched_reloaded_wall_sounds(
    hall: Hall, tmp_path: Path
) -> None:
    chair = await speaking(hall)
    async with a_machine(browser=browser_with_policy(tmp_path, hall.hub.url)) as machine:
        wall = await a_wall(machine, hall)
        await wall.says(state="plays")
        await wall.reload()
        await wall.says(state="plays", sounding=[SPEAKER.key])
        assert await machine.card.sounds()
        await chair.until(lambda parts: parts["audibility"]["loudspeaker"] == "plays", PATIENCE)
        assert not await wall.is_touched()


@pytest.mark.long
async def test_the_policy_for_another_port_allows_nothing(hall: Hall, tmp_path: Path) -> None:
    await hall.opens(council())
    async with a_machine(browser=browser_with_policy(tmp_path, "http://127.0.0.1")) as machine:
        await (await a_wall(machine, hall)).says(state="blocked")
