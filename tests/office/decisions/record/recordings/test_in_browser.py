"""Hearing a sitting again in a real browser: played from any moment, fit to be seen everywhere."""

import re

import pytest
from msgspec.structs import replace
from playwright.sync_api import Browser, Page

from hub.meeting.media.clips import Problem, Step
from hub.meeting.sitting.session import Plan
from media.clips.workspace import Workspace
from tests.hub.meeting.sentences import items, people, plan
from tests.media.clips.tones import Recording, tone
from tests.office.decisions.record.recordings.in_browser_helpers import kept_in, look_at, page_in
from tests.office.decisions.record.recordings.recorded import HALL_TONE, held, recorded
from tests.office.decisions.record.recordings.views_helpers import B1, clips, make, until
from tests.office.secretariat import ONE, Secretariat

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
LOOKS = [("desktop", "light", "vi"), ("tablet", "dark", "vi"), ("phone", "dark", "en")]
LONG = "Nguyễn Hoàng Phương Thảo Nguyên Công Tằng Tôn Nữ Thị"
ITEM = (
    "Thảo luận về tình hình thực hiện nhiệm vụ phát triển kinh tế - xã hội, quốc phòng - an ninh "
    "năm 2026; mục tiêu, nhiệm vụ năm 2027 và dự toán thu, chi ngân sách địa phương"
)


def long_names() -> Plan:
    named = tuple(
        replace(one, name=LONG, title="Phó Trưởng Ban Kinh tế - Ngân sách") if one.id == "A5"
        else one for one in people()
    )  # fmt: skip
    titled = tuple(replace(one, title=ITEM) if one.id == "2" else one for one in items())
    return plan(people=named, items=titled)


def test_any_speech_is_heard_and_seen_again_on_every_screen(
    chromium: Browser, office: Secretariat
) -> None:
    recording = recorded(office.hub, held(office.hub, long_names()))
    assert make(office).returncode == 0
    office.hub.start()
    [first, second, _] = clips(recording)
    for look in LOOKS:
        context, page = page_in(chromium, office, *look)
        complaints: list[str] = []
        page.on("console", kept_in(complaints))
        page.goto(f"{B1}?play={second}")
        look_at(page, f"recordings-{'-'.join(look)}")
        plays(page, first)
        assert shown_from(page) == 0  # the recorded film ends in this speech, so it has its own
        length = page.evaluate("document.querySelector('video').duration")
        assert length == pytest.approx(3, abs=0.1)
        page.goto(f"{B1}?play={first}")
        assert shown_from(page) == pytest.approx(1.0)
        page.goto(f"{B1[:-1]}2")
        look_at(page, f"recordings-none-{'-'.join(look)}")
        assert complaints == []
        context.close()


def test_the_players_say_how_much_of_a_speech_was_not_recorded(
    chromium: Browser, office: Secretariat
) -> None:
    recording = Recording(office.hub.data / "recordings/1/B1", held(office.hub))
    recording.voice("r-hall", 0.0, tone(HALL_TONE, 3.5))  # the first speech lasts from 2 s to 6 s
    recording.voice("r-hall", 6.5, tone(HALL_TONE, 17.5))
    recording.film(1.0, [40, 90, 140, 190, 235, 60, 120, 200])
    assert make(office).returncode == 0
    office.hub.start()
    first, *_ = clips(recording)
    context, page = page_in(chromium, office, "desktop", "light", "en")
    notes = page.get_by_text(re.compile(r"\d s not recorded"))
    page.goto(f"{B1}?play={first}")
    look_at(page, "recordings-unrecorded")
    assert notes.all_inner_texts() == ["2 s not recorded"] * 2  # at its video and at its sound
    page.goto(f"{ONE}/transcripts/{first.removeprefix('speech-')}")
    assert notes.all_inner_texts() == ["2 s not recorded"]
    context.close()


def shown_from(page: Page) -> float:
    """Return the second at which the film stands once its picture is there."""
    until(lambda: page.evaluate("document.querySelector('video').readyState >= 2"))
    return float(page.evaluate("document.querySelector('video').currentTime"))


def plays(page: Page, clip: str) -> None:
    """Touch the outline in its middle: it is played from there, and the outline fills."""
    wave = page.locator(f"#{clip} .wave")
    box = wave.bounding_box()
    assert box is not None
    wave.click(position={"x": box["width"] / 2, "y": box["height"] / 2})
    playing = f"document.querySelector('#{clip} audio')"
    until(lambda: page.evaluate(f"{playing}.currentTime > 2.2 && !{playing}.paused"))
    filled = f"document.querySelector('#{clip} .played').width.baseVal.value"
    until(lambda: page.evaluate(f"{filled} > 120"))
    page.evaluate(f"{playing}.pause()")


@pytest.mark.long
def test_the_page_tells_how_far_the_cutting_is_and_shows_what_there_is(
    chromium: Browser, office: Secretariat
) -> None:
    recording = recorded(office.hub, held(office.hub, long_names()))
    assert make(office).returncode == 0
    desk = Workspace(recording.folder)
    done = desk.read_progress()
    assert done is not None
    context, page = page_in(chromium, office, *LOOKS[2])
    with desk.locked():  # as long as somebody else is at work the hub leaves it to them
        torn = (Problem("voice-1796000000000000-p-A5.opus", "unreadable"),)
        desk.write_progress(replace(done, step=Step.CUTTING, done=2, problems=torn))
        office.hub.start()
        page.goto(B1)
        page.locator("details.fold").evaluate("one => one.open = true")
        look_at(page, f"recordings-making-{'-'.join(LOOKS[2])}")
        desk.write_progress(replace(done, step=Step.MIXING, done=4))
        page.wait_for_selector("text=Mixing the sound of the whole sitting: 4 of 5")
        desk.write_progress(done)
        page.wait_for_selector("text=All is cut: 5 parts")
    desk.write_progress(replace(done, step=Step.FAILED))
    page.goto(B1)
    look_at(page, f"recordings-failed-{'-'.join(LOOKS[2])}")
    context.close()
