"""What `test_standby_desk.py` shares with other tests."""

from playwright.async_api import Browser, Page

from hub.auth.service import Door
from tests.hub.served import Hub
from tests.support.browsing import ROOT, grave, pictured

ARTEFACTS = ROOT / "artefacts/standby"


async def page_of(browser: Browser, hub: Hub, person: str, path: str) -> Page:
    """Open a page for somebody who is signed in at the desk."""
    context = await browser.new_context(viewport={"width": 1366, "height": 768})
    cookies = hub.cookies(person, Door.DESK) | {"nt-language": "vi", "nt-theme": "light"}
    await context.add_cookies([{"name": n, "value": v, "url": hub.url} for n, v in cookies.items()])
    page = await context.new_page()
    page.set_default_timeout(20_000)
    await page.goto(f"{hub.url}{path}")
    return page


async def shown(page: Page, name: str) -> None:
    """Keep a picture, and find nothing that shuts anybody out."""
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    await pictured(page, ARTEFACTS / f"{name}.png")
    assert await grave(page) == []
