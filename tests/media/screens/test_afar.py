"""Somebody afar in a real browser: tries out, waits, is let in, is heard, is cut, comes back."""

import asyncio
from itertools import product

import pytest
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.microphones import ApproveMicrophone, CutMicrophone
from tests.delegate_ui.sitting import (
    CHAIR,
    REMOTE,
    SECRETARY,
    SITTING,
)
from tests.media import recorded
from tests.media.at_home import (
    opens_microphone,
    reaches,
)
from tests.media.screens.afar_helpers import (
    LISTEN,
    MOVING,
    SIZES,
    Screens,
    entered,
    hall,
    hears,
    let_in,
    picture,
    screens,
    talking,
)
from tests.media.through_hub import Hall, HybridScreen
from tests.support.browsing import grave, looks

__all__ = ["hall", "screens", "talking"]

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(120),
    pytest.mark.usefixtures("bundled"),
    pytest.mark.asyncio(loop_scope="session"),
]
RECORDED = "Đang ghi"  # on small screens and on the wall; else "Đang ghi âm, ghi hình"


async def sees_and_hears(wall: Page, hertz: int) -> None:
    await wall.wait_for_function(MOVING)
    await wall.evaluate(LISTEN)
    await hears(wall, hertz)


@pytest.mark.long
async def test_from_the_lobby_to_the_wall_of_the_hall_and_silent_again(screens: Screens) -> None:
    chair = await screens.hall.screen(CHAIR, "desk")
    tablet = await screens.open("/tablet", REMOTE, Door.SEAT, SIZES["tablet"])
    desk = await screens.open("/desk", SECRETARY, Door.DESK, (1366, 768))
    wall = await screens.open("/display", "W1", Door.WALL, (1920, 1080))
    await entered(tablet)
    await tablet.get_by_text("Đang chờ ở cửa").wait_for()
    await desk.locator(".top .calm").get_by_text("Chưa có tiếng để ghi").wait_for()
    await let_in(desk)
    await reaches(tablet, "listening")
    await chair.ask(GiveFloorTo(person=REMOTE))
    await opens_microphone(tablet)
    await sees_and_hears(wall, 600)
    await tablet.get_by_text("Hội trường nghe rõ").wait_for()
    await desk.wait_for_function("() => document.querySelector('.ps .film')?.videoWidth > 0")
    for page, name in ((tablet, "tablet-heard"), (desk, "desk-inside"), (wall, "wall-camera")):
        await picture(page, name)
        assert await grave(page) == []
    await is_cut_and_let_again(chair, tablet, wall)
    await is_recorded(screens.hall, chair, tablet, desk, wall)


async def is_cut_and_let_again(chair: HybridScreen, tablet: Page, wall: Page) -> None:
    await chair.ask(CutMicrophone(person=REMOTE))
    await wall.wait_for_function("() => window.hertz() === 0")
    await tablet.get_by_text("Chủ tọa đã ngắt micro").wait_for()
    await tablet.reload()
    await chair.ask(ApproveMicrophone(person=REMOTE))
    await opens_microphone(tablet)
    await hears(wall, 600)


async def is_recorded(hall: Hall, chair: HybridScreen, *pages: Page) -> None:
    """See that it is, and every screen says so; but not in a closed sitting."""
    marks = [page.locator(".rec").get_by_text(RECORDED).filter(visible=True) for page in pages]
    for mark in marks:
        await mark.wait_for()
    await has_room_for_the_mark(pages[-2])
    await is_read_from_the_last_row(pages[-1])
    await chair.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="công tác nhân sự"))
    for mark in marks:
        await mark.wait_for(state="detached")
    assert await asyncio.to_thread(recordings, hall, REMOTE) == {600}


async def has_room_for_the_mark(desk: Page) -> None:
    """The mark may shorten the session's name, but stands whole itself."""
    inside = """(one) => one.getBoundingClientRect().right
      <= one.closest(".who").getBoundingClientRect().right + 0.5"""
    assert await desk.locator(".top .who .rec").evaluate(inside)


async def is_read_from_the_last_row(wall: Page) -> None:
    """Its letters are as large as any there, and it stands beside the hour in either language."""
    plate, hour = wall.locator(".recorded .tag"), wall.locator(".w-hour").last
    assert await plate.evaluate("(one) => parseFloat(getComputedStyle(one).fontSize)") >= 40
    for word in ("Đang ghi", "Recording"):
        short = plate.locator(".rec-short")
        await short.evaluate("(one, word) => { one.textContent = word }", word)
        stands, before = await plate.bounding_box(), await hour.bounding_box()
        assert stands is not None
        assert before is not None
        assert before["x"] + before["width"] <= stands["x"], word
    await short.evaluate("(one) => { one.textContent = 'Đang ghi' }")


def recordings(hall: Hall, person: str) -> set[int]:
    """Return which frequencies have been recorded of somebody's voice."""
    found = sorted((hall.hub.data / "recordings").glob(f"*/*/voice-*-p-{person}.opus"))
    assert len(found) > 1  # before and after the cut
    return {recorded.sound(file).loudest() for file in found}


@pytest.mark.parametrize(
    ("size", "light"),
    looks(
        ("phone", "light"),
        seldom=[("phone", "dark"), *product(("tablet", "portrait"), ("light", "dark"))],
    ),
)
async def test_the_lobby_fits_every_screen(screens: Screens, size: str, light: str) -> None:
    tablet = await screens.open("/tablet", REMOTE, Door.SEAT, SIZES[size])
    await tablet.evaluate(f"document.documentElement.dataset.theme = '{light}'")
    await tablet.get_by_role("button", name="Tham gia từ xa").click()
    await tablet.wait_for_function("() => document.querySelector('.lobby video')?.videoWidth > 0")
    assert await tablet.locator(".rec").count() == 0, "nobody sends anything yet"
    await picture(tablet, f"lobby-{size}-{light}")
    assert await grave(tablet) == []
    small = "(all) => all.filter((one) => one.getBoundingClientRect().height < 48).length"
    assert await tablet.locator(".lobby button:visible").evaluate_all(small) == 0
