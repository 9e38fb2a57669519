"""The menu in the desk's header opens the manual over it."""

import pytest
from playwright.async_api import Page

from hub.web.manual import render_file
from hub.web.manual_contents import page_files
from tests.chair_console.chamber import DISCUSSED, OPENED, PRESENT, Chamber, present
from tests.chair_console.page import from_menu, sound
from tests.delegate_ui.sitting import CLERK

pytestmark = pytest.mark.slow


async def reads(page: Page, name: str, language: str = "vi") -> None:
    title, _ = render_file(page_files()[name, language], language)
    await page.locator("article.manual h1").get_by_text(title, exact=True).wait_for()


async def searches(page: Page) -> None:
    """Search in the help panel, and open the first result there."""
    await page.get_by_role("searchbox", name="Tìm trong hướng dẫn").fill("bieu quyet")
    await page.keyboard.press("Enter")
    result = page.locator(".manual-results a").first
    heading = await result.inner_text()
    await result.click()
    await page.locator(".manual:not(.manual-results) :focus", has_text=heading).wait_for()


async def test_each_reads_their_own_page_and_follows_its_links(
    chamber: Chamber,
) -> None:
    await chamber.open(present(*PRESENT), OPENED, DISCUSSED)
    page = await chamber.desk()
    await from_menu(page, ".top", "Hướng dẫn")
    await reads(page, "chair")
    await sound(page, "manual")
    await page.locator("article.manual a[href='/help/desk']").first.click()
    await reads(page, "desk")
    await searches(page)
    await page.keyboard.press("Escape")
    await page.locator("dialog").wait_for(state="detached")
    assert page.url.endswith("/desk")
    clerks = await chamber.desk(CLERK, language="en")
    await from_menu(clerks, ".top", "Help")
    await reads(clerks, "clerk", "en")
