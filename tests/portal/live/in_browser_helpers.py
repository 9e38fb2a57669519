"""What `test_in_browser.py` shares with other tests."""

from playwright.sync_api import expect

from tests.support.pace import PATIENCE_MS


def says(page, words: str) -> None:
    expect(page.locator("main")).to_contain_text(words, timeout=PATIENCE_MS)
