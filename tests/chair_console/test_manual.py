"""The menu in the desk's header opens the manual over it."""

import pytest

from tests.chair_console.chamber import DISCUSSED, OPENED, PRESENT, Chamber, present
from tests.chair_console.manual_helpers import reads, searches
from tests.chair_console.page import from_menu, sound
from tests.delegate_ui.sitting import CLERK

pytestmark = pytest.mark.slow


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
