"""On a phone, the way in and the large-text switch need no scrolling."""

import pytest
from playwright.sync_api import expect

from hub.meeting.agenda.programme import ChangeItem
from hub.meeting.votes.vote_results import DeclareResult
from tests.support.browsing import faults

pytestmark = pytest.mark.slow
WIDER = "() => document.documentElement.scrollWidth > innerWidth"


def assert_on_first_screen(page) -> None:
    for link in ("a[href='/contact']", "a[href^='/choose?large=']"):
        expect(page.locator(link).first).to_be_in_viewport(ratio=1)
    assert not page.evaluate(WIDER)


@pytest.mark.parametrize(("width", "height"), [(390, 844), (320, 568)])
def test_the_way_in_and_large_text_are_on_the_first_screen(
    chamber, public, chromium, width, height
):
    with chromium.new_page(viewport={"width": width, "height": height}) as page:
        page.goto(public.origin)
        expect(page.locator("#live-title")).to_have_count(0)
        assert_on_first_screen(page)
        chamber.publish()
        chamber.declare("Học phí")
        for path in ("/", "/live"):
            page.goto(public.origin + path)
            for switch in ("Chữ to", "Chữ thường"):
                expect(page.locator("#live-title")).to_be_visible()
                assert_on_first_screen(page)
                page.get_by_role("link", name=switch, exact=True).click()
                page.wait_for_load_state()
        page.goto(public.origin)
        expect(page.locator("main a[href='/sent']")).to_be_visible()
        assert not faults(page)


@pytest.mark.parametrize(("width", "height"), [(390, 844), (360, 640)])
def test_the_result_is_on_the_first_screen(chamber, public, chromium, width, height):
    title = (
        "Thông qua dự thảo Nghị quyết quy định bảng giá đất lần đầu áp dụng"
        " từ ngày 01 tháng 01 năm 2028 trên địa bàn tỉnh Hương Giang"
    )
    chamber.do(ChangeItem(reason="Sửa tên", item="2", title=title))
    chamber.publish()
    chamber.do(DeclareResult(vote=chamber.amended("Điều 3, khoản 2: lùi ngày áp dụng sáu tháng")))
    with chromium.new_page(viewport={"width": width, "height": height}) as page:
        for path in ("/", "/live"):
            page.goto(public.origin + path)
            for words in ("Thông qua sửa đổi", "Cần 43/85, có 61."):
                expect(page.locator(".res").get_by_text(words)).to_be_in_viewport(ratio=1)
            assert not page.evaluate(WIDER)
