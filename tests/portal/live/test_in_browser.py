"""A reader follows, pauses, loses the line and finds a full house."""

import pytest

from hub.meeting.sitting.closed import DecidePrivacy
from tests.portal.live.in_browser_helpers import says
from tests.portal.live.streams_helpers import following
from tests.support.browsing import faults
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]


def test_the_page_updates_in_place_pauses_and_comes_back(chamber, public, chromium):
    chamber.publish()
    with chromium.new_page() as page:
        page.goto(f"{public.origin}/live")
        chamber.do(said="Câu thứ nhất")
        first = page.get_by_text("Câu thứ nhất").element_handle(timeout=PATIENCE_MS)
        chamber.do(said="Câu <b>thứ hai")
        says(page, "Câu <b>thứ hai")
        assert first.evaluate("it => it.isConnected")
        page.get_by_role("button", name="Dừng cập nhật").click()
        chamber.declare("Học phí")
        page.context.set_offline(True)
        page.get_by_role("button", name="Về trực tiếp").click()
        says(page, "Mất kết nối. Nội dung lúc")
        assert "Học phí" not in page.content()
        says(page, "Câu thứ nhất")
        page.context.set_offline(False)
        says(page, "Cần 43/85, có 61.")
        assert not faults(page)
        chamber.do(DecidePrivacy(sitting="B1", closed=True, reason="nhân sự"))
        says(page, "Họp kín: không truyền")
        assert "Câu thứ" not in page.content()


def test_a_first_page_that_gets_no_stream_polls(chamber, public, chromium):
    chamber.publish()
    with following(chamber.guest), following(chamber.guest), chromium.new_page() as page:
        page.goto(public.origin)
        says(page, "Trang tự cập nhật")
        chamber.declare("Học phí")
        says(page, "Cần 43/85, có 61.")
        assert not faults(page)
