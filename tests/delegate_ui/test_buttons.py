"""The tablet's main buttons, pressed in one sitting. Slow tests look at each of them closely."""

import pytest

from hub.meeting.kinds import MicrophoneMode
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.microphones import SetMicrophoneMode
from hub.meeting.speaking.registration import OpenDebate
from tests.delegate_ui.conftest import DISCUSSED, OPENED, OTHERS, present
from tests.delegate_ui.sitting import SON

pytestmark = pytest.mark.timeout(60)


async def test_each_main_button_reaches_the_hub(hall):
    await hall.open(OPENED, present(*OTHERS), DISCUSSED)
    tablet = await hall.tablet()
    await tablet.due("Điểm danh có mặt")
    await tablet.says("Có mặt từ")
    await tablet.key("Gọi thư ký").click()
    await tablet.key("Đang gọi thư ký").wait_for()

    await tablet.other("Xin mở micro")
    await tablet.key("Hủy xin mở micro").click()
    await tablet.key("Hủy xin mở micro").wait_for(state="detached")
    await hall.ask(SetMicrophoneMode(mode=MicrophoneMode.OPEN, limit=2))
    await tablet.key("Mở micro").click()
    await tablet.key("Tắt micro").click()
    await tablet.key("Mở micro").wait_for()

    await hall.ask(GiveFloorTo(person=SON))
    await hall.ask(OpenDebate())
    await tablet.due("Đăng ký tranh luận")
    await tablet.page.locator(".ps.me", has_text="Tranh luận").wait_for()
    await tablet.other("Gửi ý kiến bằng văn bản thay phát biểu")
    await tablet.page.locator("#opinion").fill("Nhất trí với báo cáo.")
    await tablet.due("Gửi ý kiến")
    await tablet.says("Đã gửi ý kiến bằng văn bản về nội dung này")
    await tablet.other("Phát biểu về trình tự")
    await tablet.page.locator(".ps.me", has_text="Trình tự").wait_for()

    await tablet.other("Báo về sớm")
    await tablet.page.locator("#reason").fill("Họp ở Quốc hội")
    await tablet.key("Về sớm").click()
    await tablet.says("Đã về sớm lúc")
