"""The overview fits a desk and a phone, with and without work, and its charts open their lists."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect

from office.casework.feedback.intake import new_case, new_code
from office.casework.feedback.store import today_of
from office.casework.feedback.tables import cases
from tests.office.casework.tasks.views.helpers import elsewhere
from tests.office.in_browser_helpers import context, look_at, signed_in

__all__ = ["context"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]


def add_overdue_report(office) -> None:
    with elsewhere(office) as tx:
        day = today_of(tx) - timedelta(days=40)
        days = dict.fromkeys(("received_on", "moved_on", "first_due", "due"), day)
        own = {"kind": "road", "channel": "phone", "received_at": tx.now}
        tx.insert(cases, **new_case(new_code(tx.connection)) | days | own)


def test_the_overview_is_accessible_and_a_point_opens_its_list(context, office):
    page = signed_in(context, office.opens(), "C1")
    for name in ("empty", "overdue"):
        for width, height in ((390, 844), (1366, 768)):
            page.set_viewport_size({"width": width, "height": height})
            page.goto("/office/centre")
            look_at(page, f"centre-{name}-{width}")
        add_overdue_report(office)
    page.get_by_label("Thêm", exact=True).click()
    page.keyboard.press("Escape")
    expect(page.get_by_label("Phạm vi")).to_be_hidden()
    page.locator(".line-received circle").first.click()
    expect(page.locator("h1")).to_have_text("2 việc mới nhận")
