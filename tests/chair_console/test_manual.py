"""The "?" of the desk opens the manual over it."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

from hub.web.manual import files, rendered
from tests.chair_console.chamber import DISCUSSED, OPENED, PRESENT, present
from tests.chair_console.page import sound
from tests.delegate_ui.sitting import CLERK

if TYPE_CHECKING:
    from playwright.async_api import Page

    from tests.chair_console.chamber import Chamber

pytestmark = pytest.mark.slow


async def reads(page: Page, name: str, language: str = "vi") -> None:
    title, _ = rendered(files()[name, language])
    await page.locator("article.manual h1").get_by_text(title, exact=True).wait_for()


async def test_each_reads_their_own_page_and_follows_its_links(
    chamber: Chamber,
) -> None:
    await chamber.open(present(*PRESENT), OPENED, DISCUSSED)
    page = await chamber.desk()
    await page.get_by_role("button", name="Hướng dẫn").click()
    await reads(page, "chair")
    await sound(page, "manual")
    await page.locator("article.manual a[href='/help/gold-key']").first.click()
    await reads(page, "gold-key")
    await page.keyboard.press("Escape")
    await page.locator("dialog").wait_for(state="detached")
    assert page.url.endswith("/desk")
    clerks = await chamber.desk(CLERK, language="en")
    await clerks.get_by_role("button", name="Help").click()
    await reads(clerks, "clerk", "en")
