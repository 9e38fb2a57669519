"""Choose from the tablet's menu, whose entries may stand in groups."""

from playwright.async_api import Page


async def choose(page: Page, words: str) -> None:
    """Open the header's menu and press an entry, by way of its group if it has one."""
    await page.locator("header .menu > button").click()
    named = page.get_by_role("menuitem", name=words, include_hidden=True)
    entry = named.and_(page.locator(":not([aria-haspopup], .menu-back)")).first
    if group := await entry.get_attribute("data-group"):
        await page.get_by_role("menuitem", name=group, exact=True).click()
    await entry.click()
