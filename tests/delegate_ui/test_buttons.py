"""The tablet's main buttons, pressed in one sitting. Slow tests look at each of them closely."""

import pytest

from hub.meeting.kinds import MicrophoneMode
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.microphones import SetMicrophoneMode
from hub.meeting.speaking.registration import OpenDebate, OpenRegistration
from tests.delegate_ui.budget import ON_TABLET
from tests.delegate_ui.conftest import DISCUSSED, OPENED, OTHERS, present
from tests.delegate_ui.elections_helpers import HEAD, chosen, closed_list, naming, opened, to_list
from tests.delegate_ui.sitting import CHAIR, HA, SON
from tests.support.budgets import over_budget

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


async def test_a_delegate_is_nominated_and_the_vote_on_the_list_is_looked_up(hall):
    election = await opened(hall)
    tablet = await hall.tablet()
    await to_list(tablet)
    await naming(tablet, HEAD)
    await chosen(tablet)
    await tablet.due("Xem lại")
    await tablet.due("Xác nhận đề cử")
    await tablet.page.get_by_text("Đại biểu Nguyễn Minh Kim Hà đề cử").wait_for()

    await closed_list(hall, election)
    await tablet.other("Kết quả các lần biểu quyết")
    await tablet.page.locator(".past li button").click()
    await tablet.page.locator(".view .choice-counts", has_text="Tán thành82").wait_for()


@pytest.mark.slow
async def test_keys_that_do_not_fit_the_row_are_behind_its_menu(hall):
    await hall.open(OPENED, present(*OTHERS, HA), DISCUSSED, (CHAIR, OpenRegistration()))
    await hall.ask(SetMicrophoneMode(mode=MicrophoneMode.OPEN, limit=2))
    await hall.ask(GiveFloorTo(person=SON))
    await hall.ask(OpenDebate())
    tablet = await hall.tablet(size=(1024, 768))
    await tablet.key("Thêm").wait_for()
    assert await over_budget(tablet.page, ON_TABLET) == []
    assert await tablet.page.locator(".edge > .key").all_inner_texts() == [
        "Mở micro",
        "Đăng ký phát biểu",
    ]
    await tablet.key("Thêm").click()
    await tablet.page.get_by_role("menuitem", name="Đăng ký tranh luận").click()
    await tablet.page.locator(".ps.me", has_text="Tranh luận").wait_for()
