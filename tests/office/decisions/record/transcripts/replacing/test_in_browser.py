"""A secretary hears, corrects and replaces an uncertain word in a real browser."""

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.office.decisions.record.recordings.in_browser_helpers import look_at, page_in
from tests.office.decisions.record.recordings.views_helpers import until
from tests.office.decisions.record.transcripts.heard import PAGE
from tests.office.decisions.record.transcripts.replacing.speeches import (
    SECOND,
    texts,
    write_speeches,
)
from tests.office.secretariat import Secretariat
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180), pytest.mark.usefixtures("bundled")]
# Where playing starts is noted at once, because a busy machine may look only after the clip's end.
NOTE_STARTS = """audio => {
    const play = audio.play.bind(audio);
    window.starts = [];
    audio.play = () => (starts.push(audio.currentTime), play());
}"""


def press(page: Page, *keys: str) -> None:
    for key in keys:
        page.keyboard.press(key)


def played_from(page: Page) -> float:
    until(lambda: page.evaluate("starts.length"))
    return page.evaluate("starts.shift()")


def test_a_mistake_is_heard_and_corrected_everywhere(
    chromium: Browser, office: Secretariat
) -> None:
    first, _ = write_speeches(office)
    office.hub.start()
    context, page = page_in(chromium, office, "desktop", "light", "vi")
    page.goto(f"{PAGE}/{first}")
    audio = page.locator("audio")
    until(lambda: audio.evaluate("audio => audio.readyState > 0"))
    audio.evaluate(NOTE_STARTS)
    assert page.get_by_role("heading", name="3 chỗ máy không chắc").is_visible()

    for key, second in (("F8", 0.5), ("F8", 3.5), ("Shift+F8", 0.5)):
        press(page, key)
        assert played_from(page) == second
    until(lambda: audio.evaluate("audio => audio.played.length > 0 && audio.paused"))
    assert not audio.evaluate("audio => audio.ended")
    press(page, "ArrowLeft", "Space")
    assert played_from(page) == 1
    press(page, "ArrowRight", "Enter", "F9")
    assert played_from(page) == 0.5
    page.locator('[data-at="3.0"]').click()
    assert played_from(page) == 3
    page.keyboard.type("thôn")
    with page.expect_navigation():
        press(page, "Enter")
    expect(page.locator(".offers a").first).to_be_focused(timeout=PATIENCE_MS)
    look_at(page, "transcripts-offer")

    with page.expect_navigation():
        press(page, "Enter")
    page.get_by_role("checkbox").nth(2).uncheck()
    look_at(page, "transcripts-replace")
    with page.expect_navigation():
        page.get_by_role("button", name="Sửa các chỗ đã chọn").click()
    assert texts(office) == [
        "Mời trưởng thôn ký. Trưởng thôn, bí thư lo giao thông.",
        "Bộ trưởng thông báo cho trưởng thôn.",
    ]
    with page.expect_navigation():
        page.get_by_role("button", name="Hoàn tác").click()
    assert texts(office)[1] == SECOND
    with page.expect_navigation():
        page.get_by_role("link", name="Về lời phát biểu").click()
    expect(page.locator('[data-at="2.0"]')).to_be_focused(timeout=PATIENCE_MS)
    context.close()
