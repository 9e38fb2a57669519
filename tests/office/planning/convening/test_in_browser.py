"""The clerk sends; a delegate on a phone goes from the tablet's screen to answer."""

import pytest

from hub.auth.service import Door
from tests.office.planning.convening.views_helpers import NOTICE, opened
from tests.support.browsing import faults
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def send_both(clerk):
    clerk.open(NOTICE)
    clerk.send(NOTICE)
    clerk.open(new := "/office/opinions/new")
    typed = {"question": "Hỏi gì?", "options": "Đất\nThuốc\nRác", "most": "2", "day": day_ahead(3)}
    clerk.send(clerk.follow(clerk.fill_in(new, **typed)), act="send")


def test_a_notice_and_a_form_are_answered_on_a_phone(office, chromium):
    send_both(opened(office))
    url, cookies = office.hub.url, office.hub.cookies("A5", Door.SEAT)
    with chromium.new_context(base_url=url, viewport={"width": 390, "height": 844}) as context:
        context.set_default_timeout(PATIENCE_MS)
        context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        page = context.new_page()
        page.goto("/tablet")
        page.get_by_role("link", name="Trả lời giấy triệu tập").click()
        page.get_by_role("button", name="Sẽ dự").click()
        page.get_by_text("Đã trả lời: sẽ dự").wait_for()
        assert not faults(page)
        page.get_by_role("link", name="Việc của tôi").click()
        page.get_by_role("link", name="Hỏi gì?").click()
        page.wait_for_load_state()
        page.get_by_label("Thuốc").check()
        page.get_by_text("Đã chọn 1 trong 2").wait_for()
        assert not faults(page)
        page.get_by_role("button", name="Gửi ý kiến").click()
        page.get_by_text("Đã nhận ý kiến").wait_for()
