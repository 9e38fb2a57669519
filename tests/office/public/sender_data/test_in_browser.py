"""In a browser: a citizen changes their mind twice, and a clerk corrects and releases the data."""

import pytest
from playwright.sync_api import expect

from hub.auth.service import Door
from tests.hub.auth.hall import ADMIN
from tests.office.decisions.record.recordings.retention_helpers import add_minutes, record
from tests.portal.contact.citizen import PDF, SENDER
from tests.support.browsing import ROOT, faults, pictured_now
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]


@pytest.fixture
def open_page(chromium):
    contexts = []

    def open_page(url: str, width: int, visitor=None):
        contexts.append(context := chromium.new_context(viewport={"width": width, "height": 800}))
        context.set_default_timeout(PATIENCE_MS)
        cookies = visitor.browser.cookies.items() if visitor else ()
        context.add_cookies([{"name": k, "value": v, "url": visitor.origin} for k, v in cookies])
        page = context.new_page()
        page.goto(url)
        return page

    yield open_page
    for context in contexts:
        context.close()


def press(page, label: str, then: str, picture: str = "", role: str = "button") -> None:
    page.get_by_role(role, name=label).first.click()
    expect(page.get_by_text(then).first).to_be_visible(timeout=PATIENCE_MS)
    page.wait_for_load_state()
    if picture:
        assert faults(page) == []
        pictured_now(page, ROOT / f"artefacts/sender_data/{picture}.png", full_page=True)


def ask(phone, kind: str, then: str, note: str = "", picture: str = "") -> None:
    phone.get_by_role("radio", name=kind).check()
    phone.get_by_label("Cần sửa gì").fill(note)
    press(phone, "Gửi yêu cầu", then, picture)


def test_a_correction_an_objection_and_a_copy(public, citizen, house, open_page):
    citizen.send("petition", [("a.pdf", PDF)], text="Đường thôn 3 hỏng.\nXin sửa.", **SENDER)
    phone = open_page(f"{public.origin}/privacy", 390)
    phone.get_by_label("Mã trên biên nhận").fill(citizen.code)
    press(phone, "Tiếp tục", "Yêu cầu việc gì")
    ask(phone, "Xóa dữ liệu", "Yêu cầu xóa của ông/bà")
    press(phone, "Rút yêu cầu này", "đã rút yêu cầu")
    ask(phone, "Chỉnh sửa dữ liệu", "Xin ghi rõ")
    ask(phone, "Chỉnh sửa dữ liệu", "Yêu cầu chỉnh sửa của", "Tên tôi là Xuyên")
    ask(phone, "Rút lại sự đồng ý", "Yêu cầu ngừng xử lý của", "Đừng gọi điện")
    ask(phone, "Xem hoặc nhận bản sao", "Yêu cầu cung cấp dữ liệu của", picture="asked")

    desk = open_page(f"{house.origin}/office/erasure/2", 1280, house.clerk)
    press(desk, "Gia hạn", "hạn mới là", role="link")
    press(desk, "Quay lại", "Hạn phản hồi", "request", role="link")
    press(desk, "Mở dữ liệu", "Tên tôi là Xuyên")
    desk.get_by_label("Số điện thoại").fill("12")
    press(desk, "Lưu chỉnh sửa", "cần sửa", "correction")
    desk.get_by_label("Số điện thoại").fill(SENDER["phone"])
    desk.get_by_label("Họ tên").fill("Kiều Thị Xuyên")
    press(desk, "Lưu chỉnh sửa", "Đã sửa họ tên")
    desk.goto(f"{house.origin}/office/erasure/3")
    press(desk, "Mở dữ liệu", "Đừng gọi điện", "objection")
    desk.get_by_label("Nhắn tin").check()
    press(desk, "Thực hiện yêu cầu", "sẽ không gửi tin tới đó nữa")
    desk.goto(f"{house.origin}/office/erasure/4")
    press(desk, "Mở dữ liệu", "Kiều Thị Xuyên")
    with desk.expect_download():
        desk.get_by_role("button", name="tep-1.pdf").click()
    press(desk, "Cung cấp bản sao", "Đã thực hiện")
    press(desk, "Yêu cầu về dữ liệu", "Người dân đến yêu cầu trực tiếp", "list", role="link")

    phone.goto(f"{public.origin}/privacy")
    phone.get_by_label("Mã trên biên nhận").fill(citizen.code)
    press(phone, "Tiếp tục", "Đã sửa họ tên")
    press(phone, "Xem bản sao", "Kiều Thị Xuyên", "copy")


def test_a_period_for_recordings_is_set_and_one_is_kept(house, open_page):
    record(house)
    add_minutes(house)
    desk = open_page(f"{house.origin}/office/recordings", 1280, house.signed_in(ADMIN, Door.DESK))
    desk.get_by_label("Số ngày sau phiên họp").fill("365")
    press(desk, "Lưu", "Xóa bản ghi sau 365 ngày?", "confirm")
    press(desk, "Đặt thời hạn này", "Sẽ xóa ngày 30/11/2027", "retention")
    press(desk, "Giữ lại các bản ghi này", "Giữ lại theo lựa chọn")
