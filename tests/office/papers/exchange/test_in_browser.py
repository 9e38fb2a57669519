"""A clerk refuses a document, mends the directory and sends an update, in a browser."""

import pytest
from playwright.sync_api import expect

from office.papers.exchange.ends.axis import AxisEnd
from office.papers.exchange.ends.port import Agency
from office.papers.exchange.tables import PATH, inbox
from tests.hub.web.in_browser_helpers import SIZES
from tests.office.in_browser_helpers import LOOKS, look_at
from tests.office.kit.register.in_browser_helpers import page, press, sign_in
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.bodies_helpers import BODIES, axis, both
from tests.office.papers.exchange.councils import rounds
from tests.support.pace import PATIENCE_MS

__all__ = ["axis", "both", "page"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(300), on_sqlite]


@pytest.fixture
def backoffice(both):
    return both[0]


def ask_to_refuse(page) -> None:
    page.wait_for_load_state()
    if (fold := page.locator(".next .other-acts")).is_visible():  # on a phone
        fold.click()
    press(page, "[href$=refuse]")


def refuses(page, us, them):
    them.send(them.issue("về kiểm định các khu tập thể cũ"))
    rounds(them, us)
    page.goto(us.page_of("về kiểm định các khu tập thể cũ"))
    yield "in"
    ask_to_refuse(page)
    expect(page.locator("dialog:modal [autofocus]")).to_be_focused()
    with page.expect_navigation():
        page.keyboard.press("Escape")
    ask_to_refuse(page)
    page.check("[value=other]")
    press(page, "dialog .danger")
    expect(page.get_by_role("alert")).to_have_count(1)
    yield "refuse"
    page.check("[value=broken]")
    press(page, "dialog .danger")
    assert us.rows(inbox, "state") == [("refused",)]


def mends_and_updates(page, us, them):
    us.know(name="Sở Y tế", code="H7")
    us.know(name="Sở Tư pháp", code="H99.12")
    us.send(us.issue("về đê", b"", us.other, "Sở Y tế", "Sở Tư pháp"))
    rounds(us, them)
    them.press(f"{them.page_of('về đê')}/refuse", ground="broken")
    rounds(them, us)
    page.goto(BODIES)
    press(page, "[form=fetch]")
    with page.expect_navigation():  # without a press
        us.work()
    page.wait_for_selector("[name=adopt]")
    yield "bodies"
    page.goto(f"{PATH}/out/1")
    expect(page.locator("[href='tel:02343000001']")).to_be_visible()
    yield "out"
    press(page, "[href$=update]")
    page.fill("[name=reason]", "Thêm phụ lục II")
    yield "update"
    press(page, ".gold")
    waiting = page.locator("td small").inner_text()
    rounds(us, us)
    expect(page.locator("td small")).not_to_have_text(waiting, timeout=PATIENCE_MS)


def picks_a_recipient(page, us, them):
    page.goto(f"/office/outgoing/{us.issue('về ngân sách')}")
    page.fill("main [name=q]", "so tai chinh")
    yield "paper"
    with page.expect_navigation():
        page.keyboard.press("Enter")
    page.check("[name=code]")
    yield "recipients"
    press(page, ".gold")
    expect(page.locator("#axis")).to_contain_text("Sở Tài chính")


@pytest.mark.parametrize("look", LOOKS)
def test_every_screen_is_fit_to_be_seen(page, both, axis, look):
    size, theme, language = look
    AxisEnd(axis.url, "H2.01").register(Agency(code="H2.01", mobile="0234 3000 001"))
    sign_in(page, both[0], **{"nt-theme": theme, "nt-language": language})
    page.set_viewport_size(dict(zip(("width", "height"), SIZES[size], strict=True)))
    for play in (refuses, mends_and_updates, picks_a_recipient):
        for name in play(page, *both):
            look_at(page, "-".join(("exchange", name, *look)))
