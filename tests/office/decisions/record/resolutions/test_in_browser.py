"""The resolutions in a real browser: an amendment is applied by hand, and all are submitted."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.office.decisions.record.resolutions import council
from tests.office.decisions.record.resolutions.council import LIST, page_of
from tests.office.in_browser_helpers import context, look_at, signed_in

__all__ = ["context"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]
LOOKS = [("desktop", "dark", "vi"), ("phone", "light", "en")]


def test_the_secretary_gets_from_the_vote_to_the_chair(context, office, papers, secretary):
    page = signed_in(context, office, "S1")
    page.goto(LIST)
    page.get_by_text("Sẵn sàng trình ký").wait_for()
    look_at(page, "resolutions-list")
    page.get_by_role("link", name="Mở nghị quyết cần xem").click()
    look_at(page, "resolutions-open")
    page.get_by_role("link", name="Sửa tại đây").click()
    page.locator("#text").fill("Ủy ban nhân dân cấp xã chi trả trong 07 ngày.")
    look_at(page, "resolutions-editing")
    page.get_by_role("button", name="Lưu chỗ sửa").click()
    page.get_by_role("link", name="So với dự thảo").click()
    look_at(page, "resolutions-difference")
    page.goto(LIST)
    page.get_by_role("button", name="Trình ký 2 nghị quyết").click()
    page.get_by_text("Chờ ký chứng thực").nth(1).wait_for()
    council.act(secretary, "aid", "relate", kind="replaces", notation="7/2019/NQ-HĐND")
    with ThreadPoolExecutor() as apart:  # signing can't share a thread with the browser's loop
        apart.submit(council.issue, papers, "aid").result()
    paths = "/office/library", "/office/library/1", f"{page_of('staff')}/source"
    for look in LOOKS:
        page = signed_in(context, office, "S1", *look)
        for number, path in enumerate((*paths, page_of("budget"), LIST)):
            page.goto(path)
            look_at(page, f"resolutions-{number}-{look[0]}")
