"""What `test_manual.py` shares with other tests."""

from playwright.async_api import Page

from hub.web.manual import render_file
from hub.web.manual_contents import page_files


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
