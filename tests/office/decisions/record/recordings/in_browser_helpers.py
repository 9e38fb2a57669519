"""What `test_in_browser.py` shares with other tests."""

from collections.abc import Callable
from pathlib import Path

from playwright.sync_api import Browser, BrowserContext, ConsoleMessage, Page

from hub.auth.service import Door
from tests.hub.web.in_browser_helpers import SIDEWAYS, SIZES, SMALL
from tests.office.in_browser_helpers import GOLD
from tests.office.secretariat import Secretariat
from tests.support.browsing import faults, pictured_now
from tests.support.pace import PATIENCE_MS

ARTEFACTS = Path(__file__).resolve().parents[5] / "artefacts/office"


def page_in(browser: Browser, office: Secretariat, *look: str) -> tuple[BrowserContext, Page]:
    size, theme, language = look
    width, height = SIZES[size]
    context = browser.new_context(
        base_url=office.hub.url, viewport={"width": width, "height": height}
    )
    context.set_default_timeout(PATIENCE_MS)
    cookies = office.hub.cookies("C1", Door.DESK, f"C1-{size}")
    cookies |= {"nt-theme": theme, "nt-language": language}
    context.add_cookies(
        [{"name": key, "value": value, "url": office.hub.url} for key, value in cookies.items()]
    )
    return context, context.new_page()


def kept_in(complaints: list[str]) -> Callable[[ConsoleMessage], None]:
    return lambda said: complaints.append(said.text)


def look_at(page: Page, name: str) -> None:
    pictured_now(page, ARTEFACTS / f"{name}.png", full_page=True)
    assert faults(page) == [], name
    assert page.evaluate(SIDEWAYS) <= 0, name
    assert page.evaluate(SMALL) == [], name
    assert page.evaluate(GOLD) <= 1, name
