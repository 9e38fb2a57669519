"""The clerk's pages and a member's ballot, on a laptop and on a phone."""

import pytest
from playwright.sync_api import expect

from tests.hub.auth.hall import HA, SON
from tests.office.decisions.opinions.decisions.bodies import LAN, NAM, NEW, PDF, own
from tests.office.in_browser_helpers import look_at
from tests.office.kit.register.in_browser_helpers import page, press, sign_in
from tests.office.kit.register.stock import on_sqlite

__all__ = ["page"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(300), on_sqlite]
PATH = "/office/decisions/1"


def send(page, bodies):
    page.goto(f"{NEW}?matter=ratify_election")
    yield "form"
    page.fill("[name=question]", "Phê chuẩn kết quả bầu Chủ tịch Hội đồng nhân dân xã Tân Phú")
    page.fill("[name=wording]", "Điều 1. Phê chuẩn kết quả bầu ông Lê Văn An.")
    page.fill("[name=day]", bodies.day(3))
    press(page, ".gold")
    for name in ("Nhầm.pdf", "Tờ trình.pdf"):
        file = {"name": name, "mimeType": "application/pdf", "buffer": PDF + name.encode()}
        page.set_input_files("#file", file)
        press(page, "#files button")
    press(page, "[name=remove]")
    expect(page.locator(".rows li")).to_have_count(1)
    yield "draft"
    press(page, ".gold")


def vote_and_declare(page, bodies):
    cookies = bodies.phone(SON).browser.cookies
    url = bodies.house.origin
    page.context.add_cookies([{"name": "nt-seat", "value": cookies["nt-seat"], "url": url}])
    page.goto(own(PATH))
    yield "ballot"
    page.check("[value=for]")
    press(page, ".gold")
    expect(page.get_by_text("Đã ghi nhận phiếu: Tán thành")).to_be_visible()
    yield "receipt"
    bodies.vote(PATH, HA, "for")
    bodies.vote(PATH, LAN, "against", remark="Đề nghị bổ sung biên bản kiểm phiếu.")
    page.goto(PATH)
    page.get_by_text("Ghi phiếu giấy").click()
    page.select_option("#person", NAM)
    page.check("[value=against]")
    yield "paper"
    press(page, "[action$=paper] button")
    press(page, ".gold")
    yield "result"
    press(page, ".gold")
    yield "resolution"
    page.goto("/office/decisions")
    press(page, ".gold")
    press(page, ".views a[href$='opinions/new']")
    yield "opinion-form"
    page.fill("[name=question]", "Nên họp kỳ tới vào ngày nào?")
    page.fill("[name=day]", bodies.day(5))
    press(page, ".gold")
    page.goto("/office/decisions")
    yield "list"


def withdraw_and_enter_late(page, bodies):
    path = bodies.sent(question="Cho thôi làm Ủy viên Ban", day=bodies.day(0), hour="8h30")
    bodies.vote(path, SON, "for")
    page.goto(path)
    page.get_by_text("Phiếu gửi nhầm?").click()
    page.fill("[name=reason]", "Nhầm tờ trình")
    press(page, "[action$=withdraw] button")
    yield "withdrawn"
    page.goto(own(path))
    yield "void"
    page.goto(path)
    press(page, "[form=repeat]")
    press(page, "[form=send]")
    bodies.house.later(40 * 60)
    page.reload()
    page.get_by_text("Ghi phiếu giấy", exact=True).click()
    page.select_option("#person", NAM)
    page.check("[value=for]")
    page.get_by_label("Ngày nhận phiếu").fill(bodies.day(0))
    page.get_by_label("Giờ nhận phiếu").fill("8h25")
    yield "late-paper"
    press(page, "[action$=paper] button")
    expect(page.get_by_text("nhận lúc 08:25")).to_be_visible()
    yield "late-counted"


@pytest.mark.parametrize("size", [(1366, 768), (390, 844)])
def test_every_screen_is_fit_to_be_seen(page, bodies, size):
    sign_in(page, bodies.house)
    page.set_viewport_size({"width": size[0], "height": size[1]})
    for play in (send, vote_and_declare, withdraw_and_enter_late):
        for name in play(page, bodies):
            look_at(page, f"decisions-{name}-{size[0]}")
