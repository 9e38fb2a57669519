"""What the pages that keep lines without a network have in common."""

from playwright.sync_api import expect

from tests.support.pace import PATIENCE_MS


def says(page, text):
    expect(page.locator("#count")).to_have_text(text, timeout=PATIENCE_MS)
