"""The hall and a remote room in real browsers: each sends as a place, and never hears itself."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form
from hub.meeting.media.admission import Admit, SendOut
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.conftest import RESTED
from tests.delegate_ui.sitting import (
    CHAIR,
    DISCUSSION,
    HA,
    OPERATOR,
    RESOLUTION_TITLE,
    SECRETARY,
    SITTING,
    TECHNICIAN,
    council,
)
from tests.media.at_home import (
    SPEAKERS_PICTURE,
    fits,
    from_menu,
    press_due,
    reaches,
)
from tests.media.screens.afar_helpers import MOVING, SIZES, Screens, let_in, picture
from tests.media.screens.afar_helpers import screens as screens
from tests.media.screens.afar_helpers import talking as talking
from tests.media.screens.places_helpers import sends_the_hall
from tests.media.through_hub import Hall, HybridScreen, a_hall
from tests.support.browsing import grave

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(120),
    pytest.mark.usefixtures("bundled"),
    pytest.mark.asyncio(loop_scope="session"),
]
# Whether anything is heard where voices come out.
HEARS = """(where) => {
  const sound = new AudioContext();
  const voices = [...document.querySelectorAll(where)];
  const ear = new AnalyserNode(sound, {fftSize: 8192, smoothingTimeConstant: 0});
  for (const track of voices.flatMap((one) => one.srcObject?.getAudioTracks() ?? []))
    sound.createMediaStreamSource(new MediaStream([track])).connect(ear);
  window.hears = () => {
    const powers = new Float32Array(ear.frequencyBinCount);
    ear.getFloatFrequencyData(powers);
    return Math.max(...powers) > -60;
  };
}"""
MOVES = """(where) =>
  document.querySelector(where)?.getVideoPlaybackQuality().totalVideoFrames > 5"""
# No test can press the browser's own chooser of screens, so the camera stands in for its answer.
CHOOSE_A_SCREEN = """() => {
  navigator.mediaDevices.getDisplayMedia = () => navigator.mediaDevices.getUserMedia({video: true});
}"""
HAS_PICTURE = "(where) => document.querySelector(where)?.videoWidth > 0"


@pytest_asyncio.fixture(loop_scope="session")
async def hall(tmp_path: Path) -> AsyncIterator[Hall]:
    """A discussion under way; a remote room is looked after by its operator."""
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall:
        yield await hall.opens(
            council(quorum_needed=False),
            (CHAIR, OpenSitting(sitting=SITTING)),
            (HA, CheckIn(sitting=SITTING)),
            (CHAIR, StartItem(item=DISCUSSION)),
        )


async def joins(tablet: Page, desk: Page) -> None:
    """Try out the room's devices, and be let in; the hall is seen and heard."""
    await press_due(tablet, "Tham gia từ xa")
    await tablet.wait_for_function("() => document.querySelector('meter')?.value > 5")
    await picture(tablet, "site-lobby")
    await tablet.evaluate(RESTED)
    await tablet.get_by_role("button", name="Xin vào phòng họp").click()
    await let_in(desk)
    await tablet.wait_for_function(HAS_PICTURE, arg=SPEAKERS_PICTURE)
    await tablet.evaluate(HEARS, ".voices audio")
    await tablet.wait_for_function("() => window.hears()")
    await picture(tablet, "site-inside")
    assert await grave(tablet) == []


async def checks_somebody_in(tablet: Page) -> None:
    """Say who of the room has come; the hall is heard all the while."""
    await tablet.get_by_role("button", name="Điểm danh:").first.click()
    await tablet.get_by_text("1/2 có mặt").wait_for()
    await picture(tablet, "site-attendance")
    assert await tablet.evaluate("() => window.hears()")


async def seen_small(wall: Page, chair: HybridScreen) -> None:
    """Beneath whoever speaks in the hall the room is seen and not heard."""
    await chair.ask(GiveFloorTo(person=HA))
    await wall.wait_for_function(HAS_PICTURE, arg=".w-rooms .film")
    await picture(wall, "wall-over-rooms")
    await wall.evaluate(HEARS, ".behind audio")
    assert not await wall.evaluate("() => window.hears()")


async def seen_large(wall: Page, chair: HybridScreen) -> None:
    """Whoever speaks in the room is seen and heard through its devices."""
    roll = chair.parts["attendance"]["people"]
    there = next(who for who, one in roll.items() if one["room"] == "ks")
    await chair.ask(GiveFloorTo(person=there))
    await wall.wait_for_function(MOVING)
    await wall.wait_for_function("() => window.hears()")


async def seen_at_the_desk(desk: Page) -> None:
    """Whoever stands before the meeting is seen there larger than the others."""
    await desk.wait_for_function(MOVES, arg=".onstage figure:not(.away) .film")
    await picture(desk, "desk-site")
    assert await grave(desk) == []


async def shows_a_screen(tablet: Page, wall: Page, chair: HybridScreen) -> None:
    """The room shows a screen, and as soon as the floor is over it does not any more."""
    await tablet.evaluate(CHOOSE_A_SCREEN)
    await tablet.get_by_role("button", name="Chiếu màn hình").click()
    await tablet.get_by_text("Đang chiếu màn hình này cho phòng họp").wait_for()
    await wall.wait_for_function(MOVES, arg=".w-on-screen .w-picture .film")
    await picture(wall, "wall-screen-live")
    await picture(tablet, "site-shares")
    await chair.ask(EndSpeech(speech=chair.parts["floor"]["speech"]["id"]))
    await tablet.get_by_role("button", name="Dừng chiếu").wait_for(state="detached")
    await wall.locator(".w-on-screen").wait_for(state="detached")


async def counts_hands(tablet: Page, desk: Page, chair: HybridScreen) -> None:
    """The room counts its own hands; the desk adds them to those of the hall."""
    asked = await chair.ask(PrepareVote(title=RESOLUTION_TITLE, form=Form.HANDS))
    await chair.ask(OpenVote(vote=str(asked["number"])))
    await tablet.get_by_label("Tán thành", exact=True).fill("1")
    await picture(tablet, "site-hands")
    assert await grave(tablet) == []
    await tablet.get_by_role("button", name="Báo số giơ tay").click()
    await tablet.get_by_text("Đã báo bàn thư ký: 1 đại biểu.").wait_for()
    await desk.evaluate(RESTED)
    await desk.get_by_role("button", name="Nhập kết quả kiểm phiếu").click()
    await desk.get_by_text("1 tán thành, 0 không tán thành, 0 không biểu quyết").wait_for()
    await desk.get_by_label("Tán thành", exact=True).fill("1")
    await picture(desk, "desk-hands")
    await desk.get_by_role("button", name="Ghi nhận", exact=True).click()
    await chair.until(lambda parts: parts["vote"].get("entry", {}).get("in_favour") == 2)
    await chair.ask(AnnulVote(vote=str(asked["number"]), reason="Chỉ là thử"))


async def falls_silent(tablet: Page, desk: Page, chair: HybridScreen) -> None:
    """The device of whoever has the floor breaks down: the chair is told where the chair looks."""
    roll = chair.parts["attendance"]["people"]
    await chair.ask(GiveFloorTo(person=next(who for who in roll if roll[who]["room"] == "ks")))
    await tablet.close()
    await desk.locator(".now .audible[data-state=line]").wait_for()
    await desk.get_by_text("Đang mất hình và tiếng").wait_for()
    await picture(desk, "desk-frozen")


@pytest.mark.long
async def test_the_hall_and_a_remote_room_meet(screens: Screens) -> None:
    chair = await screens.hall.screen(CHAIR, "desk")
    technician = await screens.open("/desk", TECHNICIAN, Door.DESK, (1366, 768))
    tablet = await screens.open("/tablet", OPERATOR, Door.DESK, SIZES["tablet"])
    desk = await screens.open("/desk", SECRETARY, Door.DESK, (1366, 768))
    wall = await screens.open("/display", "W1", Door.WALL, (1920, 1080))
    await sends_the_hall(technician)
    await picture(technician, "feed-sending")
    assert await grave(technician) == []
    await joins(tablet, desk)
    await checks_somebody_in(tablet)
    await desk.get_by_text("1/2 người có mặt").wait_for()
    await seen_small(wall, chair)
    await seen_large(wall, chair)
    await tablet.get_by_text("Hội trường nghe rõ").wait_for()
    await seen_at_the_desk(desk)
    await shows_a_screen(tablet, wall, chair)
    await from_menu(tablet, "Chỉ nghe tiếng")
    await desk.get_by_text("Chỉ có tiếng").wait_for()
    await picture(tablet, "site-sound-only")
    await counts_hands(tablet, desk, chair)
    await falls_silent(tablet, desk, chair)
    await technician.reload()
    await desk.locator(".ps", has_text="Hội trường").wait_for()


async def test_an_operator_enters_a_raised_hand_and_tells_the_desk(screens: Screens) -> None:
    chair = await screens.hall.screen(CHAIR, "desk")
    tablet = await screens.open("/tablet", OPERATOR, Door.DESK, SIZES["tablet"])
    await tablet.get_by_role("button", name="Điểm danh:").first.click()
    await fits(tablet, "room-outside")
    await press_due(tablet, "Tham gia từ xa")
    await press_due(tablet, "Xin vào phòng họp")
    await chair.ask(Admit(places=("ks",)))
    await chair.ask(OpenRegistration())
    await chair.ask(GiveFloorTo(person=HA))
    await tablet.get_by_role("button", name="Đăng ký phát biểu:").click()
    await reaches(tablet, "next")
    await fits(tablet, "room-next")
    await press_due(tablet, "Micro đã sẵn sàng")
    await chair.until(lambda parts: parts["audibility"].get("ready") == ["room/ks"])
    await tablet.get_by_role("button", name="Rút đăng ký:").click()
    await chair.until(lambda parts: not parts["floor"]["order"])
    await chair.until(lambda parts: not parts["audibility"].get("ready"))


@pytest.mark.long
async def test_the_operator_of_a_room_that_is_sent_out_reads_why(screens: Screens) -> None:
    chair = await screens.hall.screen(CHAIR, "desk")
    tablet = await screens.open("/tablet", OPERATOR, Door.DESK, SIZES["tablet"])
    await press_due(tablet, "Tham gia từ xa")
    await press_due(tablet, "Xin vào phòng họp")
    await chair.ask(Admit(places=("ks",)))
    await chair.ask(SendOut(places=("ks",), reason="Tiếng vọng từ loa"))
    await tablet.get_by_text("Lý do: Tiếng vọng từ loa").wait_for()
    await tablet.reload()
    await tablet.get_by_text("Lý do: Tiếng vọng từ loa").wait_for()
    await tablet.locator(".af-tile.own").get_by_text("Không có hình").wait_for(state="detached")
    await fits(tablet, "room-sent-out")


# Puts a fader between the microphone and the page, as a mixing desk has.
WITH_FADER = """
  const open = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
  const faders = [];
  window.fade = (level) => faders.forEach((fader) => { fader.gain.value = level; });
  navigator.mediaDevices.getUserMedia = async (wanted) => {
    const stream = await open(wanted);
    if (!wanted.audio) return stream;
    const sound = new AudioContext();
    const [fader, out] = [sound.createGain(), sound.createMediaStreamDestination()];
    sound.createMediaStreamSource(stream).connect(fader).connect(out);
    faders.push(fader);
    return out.stream;
  };
"""


async def test_a_silent_mixer_is_named_to_technician_desk_and_remote_room(screens: Screens) -> None:
    with_fader = Screens(screens.hall, screens.browser, WITH_FADER)
    technician = await with_fader.open("/desk", TECHNICIAN, Door.DESK, (1366, 768))
    tablet = await screens.open("/tablet", OPERATOR, Door.DESK, SIZES["tablet"])
    desk = await screens.open("/desk", SECRETARY, Door.DESK, (1366, 768))
    await sends_the_hall(technician)
    await joins(tablet, desk)
    warnings = (
        technician.get_by_text("Người dự từ xa không nghe được hội trường"),
        desk.get_by_text("Người dự từ xa không nhận được tiếng hội trường"),
        tablet.get_by_text("Không có tiếng từ hội trường").first,
    )
    await technician.evaluate("fade(0)")
    for warning in warnings:
        await warning.wait_for()
    await picture(desk, "desk-hall-silent")
    await technician.evaluate("fade(1)")
    for warning in warnings:
        await warning.wait_for(state="hidden")
