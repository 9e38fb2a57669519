"""What `test_in_browser.py` shares with other tests."""

import pytest

from hub.auth.service import Door
from tests.hub.auth.hall import CLERK
from tests.support.pace import PATIENCE_MS


def sign_in(page, backoffice, **more: str) -> None:
    cookies = {**backoffice.signed_in(CLERK, Door.DESK).browser.cookies, **more}
    url = backoffice.origin
    page.context.add_cookies([{"name": it, "value": cookies[it], "url": url} for it in cookies])


@pytest.fixture
def page(chromium, backoffice):
    with chromium.new_context(base_url=backoffice.origin) as context:
        context.set_default_timeout(PATIENCE_MS)
        yield context.new_page()


def press(page, key: str) -> None:
    with page.expect_navigation():
        page.locator(f"{key}:visible").first.click()
