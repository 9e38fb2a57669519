"""What `test_in_browser.py` shares with other tests."""

from playwright.sync_api import Page


def press(page: Page, key: str) -> None:
    with page.expect_navigation():
        page.locator(key).first.click()
