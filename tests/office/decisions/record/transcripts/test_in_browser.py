"""From a recorded voice to a confirmed text, in a real browser."""

from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from office.decisions.record.drafting.wording import SpeechText
from tests.media.clips.tones import Recording
from tests.office.decisions.record.recordings.in_browser_helpers import kept_in, look_at, page_in
from tests.office.decisions.record.recordings.recorded import held
from tests.office.decisions.record.recordings.views_helpers import B1, make, until
from tests.office.decisions.record.transcripts.heard import PAGE, said, speeches, work
from tests.office.decisions.record.transcripts.reciting import SENTENCE, UNSURE, spoken
from tests.office.secretariat import Secretariat
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]
LOOKS = [("desktop", "light", "vi"), ("desktop", "dark", "vi"), ("phone", "light", "en")]


@pytest.fixture
def ids(office: Secretariat, model: Path) -> list[str]:
    """Return two speeches, of which the first was recorded, cut and written down."""
    recording = Recording(office.hub.data / "recordings" / "1" / "B1", held(office.hub))
    recording.voice("p-A5", 2.1, spoken())
    recording.film(1.0, [40, 90, 140, 190, 235, 60])
    assert make(office).returncode == 0
    work(office, model)
    office.hub.start()
    return [one.id for one in speeches(office)]


def test_the_pages_fit_every_screen(chromium: Browser, office: Secretariat, ids: list[str]) -> None:
    first, second = ids
    for look in LOOKS:
        context, page = page_in(chromium, office, *look)
        for name, path in {"list": "", "speech": f"/{first}?at=1", "typing": f"/{second}"}.items():
            page.goto(PAGE + path)
            look_at(page, f"transcripts-{name}-{'-'.join(look)}")
        context.close()


def test_a_speech_is_heard_corrected_and_confirmed(
    chromium: Browser, office: Secretariat, ids: list[str]
) -> None:
    context, page = page_in(chromium, office, *LOOKS[0])
    complaints: list[str] = []
    page.on("console", kept_in(complaints))
    page.goto(B1)
    page.get_by_role("link", name="Đọc lời").first.click()
    page.get_by_role("button", name="Nghe chỗ tiếp theo").click()
    until(
        lambda: page.evaluate(
            "[...document.querySelectorAll('audio, video')].every(one => one.currentTime > 2)"
        )
    )
    expect(page.locator(".passage .now")).to_have_count(1, timeout=PATIENCE_MS)
    page.locator(".passage u").dblclick()
    page.keyboard.type("thôn")
    look_at(page, "transcripts-correcting")
    page.get_by_role("button", name="Lưu chỗ sửa").click()
    expect(page.locator(".passage ins")).to_have_text("thôn", timeout=PATIENCE_MS)
    page.get_by_role("button", name="Xác nhận lời này").click()
    expect(page.locator(".head .tag")).to_have_text("Đã xác nhận", timeout=PATIENCE_MS)
    assert said(office) == {ids[0]: SpeechText(SENTENCE.replace(UNSURE, "thôn"), confirmed=True)}
    assert complaints == []
    context.close()
