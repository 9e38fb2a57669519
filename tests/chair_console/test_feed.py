"""The technician's panel starts sending on one press, and says truly who gets the hall."""

from pathlib import Path

import pytest
from playwright.async_api import Browser

from hub.auth.service import Door
from hub.meeting.sitting.closed import DecidePrivacy
from tests.chair_console.chamber import OPENED, SMALL
from tests.chair_console.page import other, picture
from tests.delegate_ui.sitting import CHAIR, SITTING, TECHNICIAN, council
from tests.media.at_home import key
from tests.media.screens.afar_helpers import Screens
from tests.media.screens.afar_helpers import talking as talking
from tests.media.through_hub import a_hall

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(120),
    pytest.mark.usefixtures("bundled"),
    pytest.mark.asyncio(loop_scope="session"),
]
SLOW_DEVICES = """{
  const open = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
  const ready = new Promise((resolve) => { window.releaseDevices = resolve; });
  navigator.mediaDevices.getUserMedia = (wanted) => ready.then(() => open(wanted));
}"""


@pytest.mark.parametrize(
    ("excluded", "said"),
    [
        (True, "Họp kín: điểm cầu và người dự tại nhà không thấy, không nghe hội trường"),
        (False, "Họp kín: chỉ gửi tới người được dự họp kín"),
    ],
    ids=["remote_excluded", "remote_allowed"],
)
async def test_an_early_press_starts_sending_and_a_closed_sitting_says_who_gets_it(
    tmp_path: Path, talking: Browser, excluded: bool, said: str
) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall:
        await hall.opens(council(quorum_needed=False, closed_stops_remote=excluded), OPENED)
        screens = Screens(hall, talking, SLOW_DEVICES)
        desk = await screens.open("/desk", TECHNICIAN, Door.DESK, SMALL)
        await other(desk, "Camera và tiếng hội trường")
        await key(desk, "Bắt đầu gửi").click()
        await key(desk, "Dừng gửi").wait_for()
        await desk.evaluate("() => releaseDevices()")
        await desk.get_by_text("Người dự từ xa đang thấy và nghe hội trường").wait_for()
        chair = await hall.screen(CHAIR, "desk")
        await chair.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="Nhân sự"))
        await desk.get_by_text(said).wait_for()
        await picture(desk, "feed-closed")
        await screens.close()
