"""A clerk goes through every screen of a register, with the scripts that only a browser runs."""

from datetime import date

import pytest
from playwright.sync_api import expect

from hub.auth.service import Door
from office.kit.hooks import DEMO_DATA
from office.kit.registry import implementations_of
from office.sessions.guests.slice import SLICE
from office.sessions.guests.tables import guests
from tests.hub.auth.hall import ADMIN
from tests.hub.web.in_browser_helpers import SIZES
from tests.office.in_browser_helpers import LOOKS, look_at
from tests.office.kit.register.files_helpers import MESSY
from tests.office.kit.register.in_browser_helpers import page, press, sign_in
from tests.office.kit.register.stock import IMPORT, LIST, NEW, numbered, on_sqlite, stock
from tests.support.pace import PATIENCE_MS

__all__ = ["page"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(300), on_sqlite]


def types_in(page, backoffice):
    page.goto(LIST)
    yield "empty"
    press(page, ".gold")
    page.fill("[name=day]", "31/11/2026")
    press(page, ".gold")
    expect(page.locator("[name=name]")).to_be_focused()
    yield "form"
    page.click("[name=use]")
    page.fill("[name=name]", "Công Tằng Tôn Nữ Nguyễn Thị Hoàng Bảo Châu")
    press(page, ".gold")
    press(page, "[href$=edit]")
    colleague = backoffice.signed_in(ADMIN, Door.DESK)
    colleague.open(f"{LIST}/1/edit")
    colleague.fill_in(f"{LIST}/1/edit", post="Phó Chủ tịch Thường trực")
    page.fill("[name=post]", "Chủ tịch")
    press(page, ".gold")
    yield "both"
    press(page, ".gold")
    yield "detail"
    press(page, "[value=delete]")
    yield "delete"


def imports_and_chooses(page, backoffice):
    page.goto(IMPORT)
    page.fill("#pasted", MESSY.decode())
    yield "import"
    press(page, ".gold")
    yield "preview"
    press(page, ".gold")
    (add_demo_rows,) = implementations_of(DEMO_DATA, [SLICE])
    add_demo_rows(backoffice.site)
    stock(backoffice, *["Nguyễn Hải Yến"] * 11)
    backoffice.clerk.open(LIST)
    backoffice.clerk.fill_in(f"{LIST}/export")
    page.goto(f"{LIST}?size=20&reply.0=open&reply.1=yes&reply.2=no")
    page.check("[data-page]")
    page.check("#chosen [name=all]")
    expect(page.locator(".gold")).to_contain_text("21")
    page.locator("[name=row]").first.uncheck()
    page.evaluate("scrollTo(0, 0)")
    yield "list"
    press(page, ".gold")
    assert backoffice.rows(guests, "reply").count(("open",)) == 1
    page.click(".filter-menu > summary")
    yield "filter"


@pytest.mark.parametrize("look", [LOOKS[0], pytest.param(LOOKS[1], marks=pytest.mark.soak)])
def test_every_screen_is_fit_to_be_seen(page, backoffice, look):
    size, theme, language = look
    sign_in(page, backoffice, **{"nt-theme": theme, "nt-language": language})
    page.set_viewport_size(dict(zip(("width", "height"), SIZES[size], strict=True)))
    for walk in (types_in, imports_and_chooses):
        for screen in walk(page, backoffice):
            look_at(page, "-".join(("register", screen, *look)))


def test_a_form_is_checked_on_the_way_and_outlasts_the_network_and_the_session(page, backoffice):
    sign_in(page, backoffice)
    page.clock.install()
    page.goto(NEW)
    page.fill("[name=phone]", "O912345678")
    page.fill("[name=name]", "Lê Văn Ân")
    page.click("text=Dùng 0912345678")
    page.wait_for_selector("[aria-invalid]", state="detached")
    page.context.clear_cookies()
    page.keyboard.press("Enter")
    page.wait_for_selector("[data-held=refused]")
    sign_in(page, backoffice)
    page.context.set_offline(True)
    page.click(".gold")
    page.wait_for_selector("[data-held=offline]")
    page.context.set_offline(False)
    page.clock.fast_forward(3000)
    page.wait_for_selector("[data-done]")
    assert backoffice.rows(guests, "name", "phone") == [("Lê Văn Ân", "0912345678")]


def test_a_tablet_shows_every_column_and_the_end_of_a_long_act(page, backoffice):
    whole = {"post": "Phó Giám đốc", "body": "Sở Tài chính", "phone": "0912345678"}
    stock(backoffice, *({"name": it, "day": date(2026, 12, 8), **whole} for it in numbered(101)))
    sign_in(page, backoffice)
    page.set_viewport_size({"width": 800, "height": 1280})
    page.goto(f"{LIST}?q=khach")
    assert page.locator(".scroll").evaluate("it => it.scrollWidth <= it.clientWidth")
    page.click(".view-line summary")
    expect(page.locator("[name=name]")).to_be_focused(timeout=PATIENCE_MS)
    page.check("[data-page]")
    page.check(".every input")
    press(page, ".gold")
    assert backoffice.work() == 1
    expect(page.get_by_text("Đã cập nhật 101 khách mời")).to_be_visible(timeout=PATIENCE_MS)
