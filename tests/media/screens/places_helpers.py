"""What `test_places.py` shares with other tests."""

from playwright.async_api import Page

from tests.media.screens.afar_helpers import screens as screens
from tests.media.screens.afar_helpers import talking as talking


async def other(page: Page, words: str) -> None:
    """Take something from the desk's other acts."""
    await page.get_by_role("button", name="Việc khác", exact=True).first.click()
    await page.locator(".others input").fill(words)
    await page.get_by_role("menuitem", name=words).click()


async def sends_the_hall(technician: Page, told: str = "đang thấy và nghe hội trường") -> None:
    """Try out the hall's camera and sound, and send them."""
    await other(technician, "Camera và tiếng hội trường")
    await technician.get_by_text("Chưa gửi hình và tiếng hội trường").wait_for()
    await technician.wait_for_function("() => document.querySelector('meter')?.value > 5")
    await technician.get_by_role("button", name="Bắt đầu gửi").click()
    await technician.get_by_text(told).wait_for()
