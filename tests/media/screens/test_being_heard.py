"""Home, desk and wall in three ordinary browsers: what the screens claim is what the hall hears."""

from pathlib import Path
from typing import NamedTuple

import pytest
from playwright.async_api import Page

from hub.auth.pairing import make_display
from hub.auth.service import Door
from hub.meeting.base import HALL
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.speaking.microphones import CutMicrophone
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from tests.chair_console.page import gold, press_gold
from tests.delegate_ui.sitting import CHAIR, PHONG, REMOTE, TECHNICIAN
from tests.media.at_home import key, opens_microphone, press_due
from tests.media.from_afar import discussing
from tests.media.machines import a_machine
from tests.media.own_devices import HEADSET, AtHome, in_the_lobby
from tests.media.screens.wall_sound_helpers import SPEAKER, speaking
from tests.media.signalling.hearing_helpers import say
from tests.media.sound_card import MICROPHONE, SoundCard
from tests.media.through_hub import a_hall
from tests.support.browsing import grave, pictured
from tests.support.pace import PATIENCE

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(300),
    pytest.mark.usefixtures("bundled"),
]
ARTEFACTS = Path(__file__).resolve().parents[3] / "artefacts/hearing"
NO_SOUND, HEARD = "Màn hình hội trường chưa có tiếng", "Hội trường nghe rõ"


class Play(NamedTuple):
    home: AtHome
    desk: Page
    wall: Page
    watch: Page
    microphones: SoundCard
    loudspeakers: SoundCard

    async def stands(self, state: str, *, runs: bool) -> None:
        """Wait for a verdict and its clock; the stage holds all of it without scrolling."""
        await self.desk.locator(f".audible[data-state={state}]").wait_for()
        await self.home.chair.until(
            lambda parts: ("ends_at" in parts["floor"].get("speech", {})) == runs, PATIENCE
        )
        await pictured(self.desk, ARTEFACTS / f"desk-{state}.png")
        assert await self.desk.locator("section.stage").evaluate(
            "(s) => s.scrollHeight <= s.clientHeight"
        )

    async def heard(self) -> None:
        await self.stands("heard", runs=True)
        await self.home.page.get_by_text(HEARD).first.wait_for()
        assert await self.loudspeakers.sounds()

    async def before_an_untouched_wall(self) -> None:
        for page in (self.desk, self.watch):
            await page.get_by_text(NO_SOUND).wait_for()
            await page.get_by_text("Nhấp chuột").wait_for()
        await pictured(self.watch, ARTEFACTS / "watch.png")
        await press_gold(self.desk, "Mời")
        await self.stands("called", runs=False)
        await opens_microphone(self.home.page)
        await self.stands("loudspeaker", runs=False)
        assert not await self.loudspeakers.sounds(seconds=1)
        assert await self.home.page.get_by_text(HEARD).count() == 0
        speech = self.home.chair.parts["floor"]["speech"]
        assert speech["left"] == speech["allowed"]
        await press_gold(self.desk, "Gọi kỹ thuật viên")
        assert await grave(self.desk) == []
        await self.wall.mouse.click(9, 9)
        await self.heard()
        for page in (self.desk, self.watch):
            await page.get_by_text(NO_SOUND).first.wait_for(state="hidden")

    async def with_a_microphone_that_fails(self) -> None:
        await self.home.press("Tắt micro")
        await self.stands("muted", runs=True)
        await press_due(self.home.page, "Mở lại micro")
        await self.heard()
        self.microphones.switch(MICROPHONE, on=False)
        await key(self.desk, "Đổi micro").wait_for()
        await self.stands("microphone", runs=False)
        await press_due(self.desk, "Kiểm tra micro")
        await self.home.page.get_by_text("Bàn chủ tọa nhắc").wait_for()
        await pictured(self.home.page, ARTEFACTS / "home-reminded.png")
        await self.desk.evaluate("document.documentElement.dataset.theme = 'dark'")
        await pictured(self.desk, ARTEFACTS / "desk-reminded-dark.png")
        await key(self.desk, "Đổi micro").click()
        await self.heard()

    async def until_the_tab_is_closed(self) -> None:
        await self.home.page.reload()
        await self.heard()
        await self.home.page.close()
        await self.stands("line", runs=False)
        await self.stands("left", runs=False)
        await gold(self.desk).filter(has_text="Phong", has_not_text="giữ lượt").wait_for()
        await self.home.chair.until(lambda parts: "speech" not in parts["floor"], PATIENCE)


async def test_a_speech_from_home(tmp_path: Path) -> None:
    async with (
        a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall,
        a_machine() as laptop,
        a_machine() as office,
        a_machine() as kiosk,
    ):
        laptop.card.plug_microphone(HEADSET)
        home = await in_the_lobby(await discussing(hall), laptop)
        await home.enter()
        for command in (OpenRegistration(), AskFor(person=REMOTE), AskFor(person=PHONG)):
            await home.chair.ask(command)
        desk = await office.open(hall, "/desk", CHAIR, Door.DESK)
        wall = await kiosk.open(hall, "/display", "W1", Door.WALL)
        watch = await office.open(hall, "/watch", TECHNICIAN, Door.DESK)
        play = Play(home, desk, wall, watch, laptop.card, kiosk.card)
        await play.before_an_untouched_wall()
        await play.with_a_microphone_that_fails()
        await play.until_the_tab_is_closed()


async def test_the_desk_names_a_mute_display_beside_one_that_plays(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as office:
        await speaking(hall)
        stage = make_display(hall.hub.doors, "Sân khấu", HALL, hall.hub.clock.now())
        corridor, mute = await hall.screen("W1", "hall"), await hall.screen(stage.id, "hall")
        await say(corridor, "playback", state="plays", sounding=[SPEAKER.key])
        await say(mute, "playback", state="blocked")
        desk = await office.open(hall, "/desk", CHAIR, Door.DESK)
        await desk.get_by_text("Có màn hình chưa có tiếng: Sân khấu").wait_for()
        await desk.get_by_text("Chưa rõ hội trường có tiếng").wait_for()
        await pictured(desk, ARTEFACTS / "desk-mute-display.png")


async def test_a_speaker_whose_microphone_is_cut_is_still_at_home(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as office:
        chair = await speaking(hall)
        await chair.ask(AttendFromHome(person=REMOTE))
        await chair.ask(CutMicrophone(person=REMOTE))
        desk = await office.open(hall, "/desk", CHAIR, Door.DESK)
        assert (await desk.locator(".now .sub").inner_text()).endswith(" · Tại nhà")
