"""The form of the next session in a browser."""

import pytest
from playwright.sync_api import expect

from hub.auth.service import Door
from hub.meeting.people import Role
from tests.office.planning.next_session.helpers import add_term, new_clerk, opened
from tests.support.browsing import faults
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def test_the_first_session_takes_one_form(office, chromium):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.hub.start()
    clerk = new_clerk(office, Role.ADMINISTRATOR)
    assert "Chưa có danh sách đại biểu" in clerk.open("/office/next-session").text
    add_term(office, day_ahead(-5))
    url = office.hub.url
    cookies = office.hub.cookies("lan", Door.DESK)
    with chromium.new_context(base_url=url) as context:
        context.set_default_timeout(PATIENCE_MS)
        context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        page = context.new_page()
        page.goto("/office/next-session")
        assert not faults(page)
        page.get_by_label("Ngày bắt đầu").fill(day_ahead(9))
        page.locator("textarea").fill("1. Khai mạc\nBí thư nói chuyện\n2. Bế mạc")
        page.get_by_role("button", name="Lập kỳ họp").click()
        keep = page.get_by_role("radio", name="Nhập", exact=True)
        expect(keep).to_be_focused()
        expect(keep).to_be_in_viewport()
        assert not faults(page)
        keep.check()
        page.get_by_role("button", name="Lập kỳ họp").click()
        page.get_by_role("heading", name="Kỳ họp thứ nhất").wait_for()
        assert not faults(page)
    assert office.meeting().people["lan"].roles == (Role.CLERK, Role.SECRETARY)


def test_a_day_in_the_new_term_refreshes_what_the_clerk_has_not_changed(office, chromium):
    new_clerk(opened(office))
    add_term(office, day_ahead(20))
    url = office.hub.url
    cookies = office.hub.cookies("lan", Door.DESK)
    with chromium.new_context(base_url=url) as context:
        context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        page = context.new_page()
        page.goto("/office/next-session", timeout=PATIENCE_MS)
        assert page.input_value("#field-term") != "II"
        page.fill("#field-venue", "Hội trường mới")
        page.fill("#field-starts", day_ahead(30))
        expect(page.locator("#field-term")).to_have_value("II", timeout=PATIENCE_MS)
        shown = [page.input_value(f"#field-{name}") for name in ("number", "chair", "venue")]
        assert shown == ["1", "N1", "Hội trường mới"]
        assert "Hà Văn Mới" in page.inner_text("#people")
        assert "Bầu Chủ tịch HĐND xã\n" in page.input_value("#field-programme")
        page.fill("#field-number", "2")
        expect(page.locator("#field-programme")).to_have_value("", timeout=PATIENCE_MS)
