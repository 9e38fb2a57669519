"""What the shell does in a browser: shortcuts, folding and print."""

import re
from urllib.parse import parse_qs, urlsplit

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.hub.meeting.sentences import CLERK
from tests.office.in_browser_helpers import context, counting, signed_in
from tests.office.secretariat import ONE, Secretariat, read_pdf

__all__ = ["context"]
pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]


def test_the_shell_is_worked_by_keyboard(context: BrowserContext, office: Secretariat) -> None:
    counting(office)
    page = signed_in(context, office, CLERK)
    page.goto(f"{ONE}/details")
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(page.locator("main")).to_be_focused()
    page.keyboard.type("/12/NQ")
    expect(page.locator("#everywhere")).to_have_value("12/NQ")
    page.locator("main").press("Escape")
    page.wait_for_url(f"**{ONE}")
    page.goto(f"{ONE}/cards")
    page.keyboard.press("Enter")
    expect(page.locator(".gold")).to_be_focused()
    expect(page.locator("[data-sent]")).to_be_hidden()


def test_only_tabs_are_counted(context: BrowserContext, office: Secretariat) -> None:
    counting(office)
    page = signed_in(context, office, CLERK)
    page.route(
        "**/office/counts?*", lambda route: route.fulfill(json=dict.fromkeys(only(route), 7))
    )
    page.goto("/office/petitions")
    expect(page.locator("[data-counted] b").first).to_have_text(re.compile(r"^\s*7 \D+$"))
    counted = [link.get_attribute("href") for link in page.locator("[data-counted]").all()]
    assert all(path.startswith("/office/petitions") for path in counted), counted


def only(route) -> list[str]:
    return parse_qs(urlsplit(route.request.url).query)["only"][0].split()


def test_shortcuts_and_the_gold_key_lose_nothing_typed(
    context: BrowserContext, office: Secretariat
) -> None:
    counting(office)
    page = signed_in(context, office, CLERK)
    page.goto(f"{ONE}/settings")
    page.locator("#settings summary").first.click()
    page.locator("#settings [type=checkbox]:enabled").first.click()
    page.locator("main").press("Escape")
    page.keyboard.press("Enter")
    expect(page.locator("#reason")).to_be_focused()
    page.fill("#reason", "Theo quy chế mới")
    page.locator("#citations > summary").click()
    page.locator("#citations summary").last.click()
    page.fill("#cite-text", "Điều 5")
    page.on("dialog", lambda question: question.dismiss())
    with page.expect_event("dialog"):
        page.locator(".gold").click(no_wait_after=True)
    expect(page.locator("#cite-text")).to_have_value("Điều 5")
    page.locator(".me summary").click()
    page.uncheck("#shortcuts")
    page.keyboard.press("Escape")
    page.keyboard.press("/")
    expect(page.locator(".me:not([open]) summary")).to_be_focused()


def test_the_shell_folds_at_double_size_and_is_not_printed(
    context: BrowserContext, office: Secretariat
) -> None:
    office.opens()
    page = signed_in(context, office, CLERK, "desktop", "dark", "vi")
    page.set_viewport_size({"width": 1366 // 2, "height": 768 // 2})
    page.goto(f"{ONE}/paper/ballots?item=3&copies=4")
    expect(page.locator(".next .key:visible")).to_have_text(["Việc khác", "In"])
    page.get_by_role("button", name="Việc khác").click()
    expect(page.get_by_role("link", name="PDF")).to_be_in_viewport()
    printed = read_pdf(page.pdf(prefer_css_page_size=True))
    assert printed.count("\f") == 1  # four ballots fill one sheet exactly
    assert not re.search("Việc|Nghị Trường|Bản giấy", printed)
    page.get_by_role("link", name="Mọi việc").click()
    page.locator(".areas").get_by_role("link", name="Kỳ họp HĐND").click()
    page.locator(f'main a[href="{ONE}"]').last.click()
    page.locator(".session-menu summary", has_text="Sau họp").click()
    page.get_by_role("link", name="Nghe, xem lại").click()
    page.get_by_role("link", name="Xem lại màn hình", exact=True).click()
    page.wait_for_url(f"**{ONE}/replay**")
