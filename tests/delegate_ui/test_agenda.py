"""The agenda on a tablet: its lines, and the keyboard."""

import pytest
from playwright.async_api import expect

from tests.delegate_ui.conftest import DISCUSSED, OPENED, OTHERS, Hall, present
from tests.delegate_ui.sitting import RESOLUTION_TITLE
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(60)]


async def test_the_agenda_is_one_tab_stop_that_enters_at_the_current_item(hall: Hall) -> None:
    await hall.open(OPENED, present(*OTHERS), DISCUSSED)
    page = (await hall.tablet()).page
    rows, after = page.locator(".agenda .go"), page.locator(".going")
    await page.locator(".top .menu > button").focus()
    for stroke, focused in (
        ("Tab", rows.nth(27)),
        ("ArrowDown", rows.nth(28)),
        ("End", rows.last),
        ("Home", rows.first),
        ("Tab", after),
        ("Shift+Tab", rows.nth(27)),
        ("ArrowUp", rows.nth(26)),
    ):
        await page.keyboard.press(stroke)
        await expect(focused).to_be_focused(timeout=PATIENCE_MS)
    await page.keyboard.press("Enter")
    await page.locator(".view").get_by_text("Tổ thảo luận số 4").wait_for()


async def test_a_line_shows_the_subject_and_its_item_the_whole_title(hall: Hall) -> None:
    await hall.open(OPENED, present(*OTHERS), DISCUSSED)
    page = (await hall.tablet()).page
    line = page.locator(".agenda .go").nth(45)
    assert (await line.inner_text()).startswith("Thẩm quyền quyết định phê duyệt")
    await line.click()
    assert await page.locator(".view h1").inner_text() == RESOLUTION_TITLE
