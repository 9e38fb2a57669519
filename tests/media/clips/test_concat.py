"""A speech that lies in several recorded films is seen whole, in step with its sound."""

from itertools import groupby
from pathlib import Path

import av
import pytest
from playwright.async_api import async_playwright

from hub.meeting.people import Party
from media.clips.recorded import recorded_in
from media.recording.files import Folder, WebmFile
from tests.media.clips.helpers import HALL, A, B, make
from tests.media.clips.tones import Recording, heard, plan, speech, tone
from tests.support.browsing import CHROMIUM
from tests.support.machine import needs
from tests.support.pace import PATIENCE_MS

DARK = 20
SPEECH = speech(10, "person/A5", (2, 10), (12, 14))
PAGE = '<video src="/film" muted autoplay onplay="this.playbackRate = 4"></video>'
GREY_AT = """async (second) => {
  const film = document.querySelector("video");
  const shown = new Promise((done) => film.requestVideoFrameCallback(done));
  film.currentTime = second;
  await shown;
  const frame = new VideoFrame(film), data = new Uint8Array(frame.allocationSize());
  await frame.copyTo(data);
  frame.close();
  return data[0];
}"""


@pytest.fixture
def torn(tmp_path: Path) -> Recording:
    """The camera changes its size, the page is loaded anew, and two seconds are not theirs."""
    recording = Recording(tmp_path / "1" / "B1")
    recording.film(1.0, [230, 60, 80], person="A5")
    recording.film(4.0, [100], 128, person="A5")
    recording.film(8.0, [120, 140, 230, 230, 160, 180, 230], person="A5")
    recording.voice("p-A5", 1.0, tone(A, 4))
    recording.voice("p-A5", 8.0, tone(B, 7))
    return recording


def seen(file: Path) -> list[tuple[int, int]]:
    """Return each grey with the tenth of a second from which it is shown."""
    with av.open(str(file)) as film:
        frames = film.decode(video=0)
        greys = [(round(bytes(one.planes[0])[0], -1), round(one.time * 10)) for one in frames]
    return [next(run) for _, run in groupby(greys, key=lambda one: one[0])]


@pytest.mark.slow
def test_every_piece_is_seen_when_its_sound_is_heard_and_nothing_else(torn: Recording) -> None:
    progress = make(torn, plan(SPEECH))
    assert (progress.joined, progress.problems) == (("speech-10",), ())
    film = torn.made / "speech-10.webm"
    greys, tenths = zip(*seen(film), strict=True)
    assert greys == (60, 80, 100, DARK, 120, 140, 160, 180)
    assert tenths == (0, 10, 20, 38, 60, 70, 80, 90)
    sound = [one for one in heard(film, A, B) if one.tone]
    assert [one.tone for one in sound] == [A, B]
    moments = [moment for one in sound for moment in (one.began, one.ended)]
    assert moments == pytest.approx([0, 3, 6, 10], abs=0.05)


@pytest.mark.slow
@pytest.mark.no_cover
@needs("chromium")
async def test_a_browser_plays_it_to_its_end_and_finds_any_moment(torn: Recording) -> None:
    make(torn, plan(SPEECH))
    async with async_playwright() as playwright:
        page = await (await playwright.chromium.launch(executable_path=CHROMIUM)).new_page()
        await page.route(
            "**/film",
            lambda route: route.fulfill(
                path=torn.made / "speech-10.webm", headers={"accept-ranges": "bytes"}
            ),
        )
        await page.route(
            "**/page", lambda route: route.fulfill(body=PAGE, content_type="text/html")
        )
        await page.goto("http://localhost/page")
        await page.wait_for_function("document.querySelector('video').ended", timeout=PATIENCE_MS)
        greys = [await page.evaluate(GREY_AT, second) for second in (2.5, 8.5, 5, 0.5)]
    assert [round(grey, -1) for grey in greys] == [100, 160, DARK, 60]


@pytest.mark.slow
def test_who_has_no_camera_is_heard_under_the_picture_of_the_hall(tmp_path: Path) -> None:
    recording = Recording(tmp_path / "B1")
    recording.film(0.0, [60, 80, 100, 120, 140, 160], room="hall")
    recording.voice("r-hall", 0.0, tone(HALL, 6))
    recording.voice("p-A5", 1.0, tone(A, 2))
    afar, in_hall = speech(10, "person/A5", (1, 3)), speech(11, "person/A7", (3, 5))
    in_group = speech(12, "person/A5", (1, 3), room="to1")
    assert make(recording, plan(afar, in_hall, in_group)).joined == ("speech-10",)
    assert {one.tone for one in heard(recording.made / "speech-10.webm", A, HALL)} - {0} == {A}


def test_two_films_that_begin_in_one_moment_are_both_recorded(tmp_path: Path) -> None:
    for party in (Party(room="hall"), Party(person="A5")):
        WebmFile(Folder(tmp_path, 0), party, 1.0, (64, 48)).close()
    films = [(one.party_key, one.began) for one in recorded_in(tmp_path).films]
    assert films == [("room/hall", 1_000_000), ("person/A5", 1_000_001)]


@pytest.mark.slow
def test_it_is_joined_again_only_when_there_is_more_to_see(torn: Recording) -> None:
    make(torn, plan(SPEECH))
    film = torn.made / "speech-10.webm"
    first = film.stat().st_mtime_ns
    assert make(torn, plan(SPEECH)).joined == ("speech-10",)
    assert film.stat().st_mtime_ns == first
    torn.film(5.0, [200, 200, 200], room="hall")
    make(torn, plan(SPEECH))
    assert seen(film)[3:5] == [(200, 30), (120, 60)]
