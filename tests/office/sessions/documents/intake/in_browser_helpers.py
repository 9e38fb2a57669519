"""What `test_in_browser.py` shares with other tests."""

from pathlib import Path

from playwright.sync_api import Page


def drop(page: Page, folder: Path) -> None:
    """Drag a folder from the desktop onto the page."""
    browser = page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(folder)], "dragOperationsMask": 1}
    for step in ("dragEnter", "dragOver", "drop"):
        browser.send("Input.dispatchDragEvent", {"type": step, "x": 700, "y": 400, "data": data})
