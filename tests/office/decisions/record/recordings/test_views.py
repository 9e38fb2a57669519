"""The page on which a sitting is heard again: made by the hub, served in parts, for whom it is."""

import json
import os
import signal
import subprocess
import sys

import pytest
from lxml import html

from hub.auth.audit import AuditAction
from office.sessions.documents.tables import paper_items
from tests.media.clips.tones import heard
from tests.office.decisions.record.recordings.recorded import (
    FIRST,
    HALL_TONE,
    LASTS,
    SECOND_TONE,
    held,
    recorded,
)
from tests.office.decisions.record.recordings.views_helpers import B1, PAGE, clips, make, until
from tests.office.secretariat import ONE, Secretariat, Visitor
from tests.office.sessions.documents.papers import papers_in

pytestmark = pytest.mark.timeout(120)
TONES = (FIRST, SECOND_TONE, HALL_TONE)


def is_over(visitor: Visitor) -> bool:
    return bool(visitor.browser.get(f"{B1}/progress").json()["over"])


@pytest.mark.slow
def test_a_hub_cuts_what_was_recorded_and_the_page_plays_it(office: Secretariat) -> None:
    opened = held(office.hub)
    recording = recorded(office.hub, opened)
    office.hub.start()
    clerk = office.visitor("C1")
    until(lambda: is_over(clerk))
    clerk.open(PAGE)
    assert [name.partition("-")[0] for name in clips(recording)] == ["speech", "speech", "vote"]
    for (name, file), tone in zip(clips(recording).items(), TONES, strict=True):
        assert f'src="{B1}/{name}.mp3"' in clerk.page
        assert {one.tone for one in heard(file, *TONES)} - {0} == {tone}, name
    assert "Nguyễn Văn A5" in clerk.page
    assert "Thông qua dự thảo Nghị quyết" in clerk.page
    # A speech's clip, transcript and replay share one row.
    rows = html.fromstring(clerk.page).find_class("clip")
    assert [row.get("id") for row in rows] == list(clips(recording))
    first = next(iter(clips(recording)))
    speech = first.removeprefix("speech-")
    links = {f"{ONE}/transcripts/{speech}", f"{ONE}/replay?room=hall&event={speech}"}
    assert links <= set(rows[0].xpath(".//a/@href"))
    clerk.open(f"{B1}?play={first}")
    assert "stage-" in clerk.page
    assert "webm#t=1.0" in clerk.page


@pytest.mark.slow
def test_no_file_that_holds_a_secret_item_is_listed_or_served(office: Secretariat) -> None:
    recording = recorded(office.hub, held(office.hub))
    assert make(office).returncode == 0
    first, second, vote = clips(recording)
    [film] = (one.name for one in recording.made.glob("stage-*.webm"))
    files = [f"{first}.mp3", f"{second}.opus", f"{vote}.mp3", "floor.opus", film]
    with papers_in(office.hub.data) as papers:
        office.hub.start()
        clerk = office.visitor("C1")
        # The vote's clip begins during item 2; the film ends before item 3; item 1 never began.
        for item, served in (("2", []), ("3", [*files[:2], film]), ("1", files)):
            with papers.change() as tx:
                mark = tx.insert(paper_items, session=1, item=item)
            assert [one for one in files if clerk.browser.get(f"{B1}/{one}").is_success] == served
            clerk.open(f"{B1}?play={first}")
            assert [one for one in files if one in clerk.page] == served
            assert ("state secret" in clerk.page) == (served != files)
            assert ("Nguyễn Văn A5" in clerk.page) == bool(served)
            with papers.change() as tx:
                tx.delete(paper_items, mark)


@pytest.mark.slow
def test_any_part_of_a_file_is_served_and_only_what_is_kept_is_noted(
    office: Secretariat,
) -> None:
    recording = recorded(office.hub, held(office.hub))
    assert make(office).returncode == 0
    office.hub.start()
    clerk = office.visitor("C1")
    [name, *_] = clips(recording)
    whole = clips(recording)[name].read_bytes()
    part = clerk.browser.get(f"{B1}/{name}.mp3", headers={"range": "bytes=100-299"})
    assert (part.status_code, part.content) == (206, whole[100:300])
    assert part.headers["content-range"] == f"bytes 100-299/{len(whole)}"
    assert part.headers["content-type"] == "audio/mpeg"
    past = clerk.browser.get(f"{B1}/{name}.mp3", headers={"range": f"bytes={len(whole)}-"})
    assert past.status_code == 416
    assert office.audited(AuditAction.EXPORTED) == []
    kept = clerk.browser.get(f"{B1}/{name}.mp3?download")
    assert kept.content == whole
    assert "Nguy%E1%BB%85n%20V%C4%83n%20A5" in kept.headers["content-disposition"]
    assert clerk.browser.get(f"{B1}/floor.opus?download").status_code == 200
    assert office.audited(AuditAction.EXPORTED) == [("C1", "session-1")] * 2
    for other in ("plan.json", "..%2Findex.jsonl", "speech-99999.mp3", ".lock"):
        assert clerk.browser.get(f"{B1}/{other}").status_code in (400, 404), other


@pytest.mark.slow
@pytest.mark.no_cover
def test_who_only_listens_can_not_have_it_cut_again(office: Secretariat) -> None:
    recorded(office.hub, held(office.hub))
    assert make(office).returncode == 0
    office.hub.start()
    presidium, clerk = office.visitor("A2"), office.visitor("C1")
    presidium.open(B1)
    assert "/make" not in presidium.page
    assert "speech-" in presidium.page
    clerk.open(B1)
    answer = clerk.fill_in(f"{B1}/make")
    clerk.follow(answer)
    assert "data-making" in clerk.page
    until(lambda: is_over(clerk))


@pytest.mark.slow
@pytest.mark.parametrize(("until_then", "said"), [(12, "not over"), (-5, "not been opened")])
@pytest.mark.no_cover
def test_a_sitting_that_is_not_over_is_told_as_such(
    office: Secretariat, until_then: float, said: str
) -> None:
    recorded(office.hub, held(office.hub, until=until_then))
    stopped = make(office, "--sitting", "B1")
    assert (stopped.returncode, "is not over" in stopped.stderr) == (2, True)
    office.hub.start()
    clerk = office.visitor("C1")
    clerk.open(B1)
    assert said in clerk.page
    assert clerk.open(f"{PAGE}/B2").status_code == 200
    assert clerk.open(f"{PAGE}/B9").status_code == 404


def test_a_sitting_nobody_recorded_says_so(office: Secretariat) -> None:
    held(office.hub)
    stopped = make(office)
    assert (stopped.returncode, "has a recording" in stopped.stderr) == (2, True)
    office.hub.start()
    clerk = office.visitor("C1")
    clerk.open(PAGE)
    assert "was not recorded" in clerk.page


@pytest.mark.long
def test_a_cutting_that_was_killed_goes_on_where_it_stopped(office: Secretariat) -> None:
    recording = recorded(office.hub, held(office.hub))
    command = [
        sys.executable,
        "-m",
        "nghitruong",
        "recordings",
        "make",
        "--data",
        str(office.hub.data),
    ]
    child = subprocess.Popen(
        [*command, "--json"], env=os.environ | office.hub.environment, stdout=subprocess.PIPE
    )
    assert child.stdout is not None
    for line in child.stdout:
        if json.loads(line)["done"] == 1:
            child.send_signal(signal.SIGKILL)
            break
    child.wait(10)
    child.stdout.close()
    [first, second, vote] = clips(recording).values()
    before = first.stat().st_mtime_ns
    (recording.made / ".unfinished-left").write_bytes(b"half")
    assert not vote.exists()
    done = make(office, "--json")
    assert json.loads(done.stdout.splitlines()[-1])["step"] == "done"
    assert first.stat().st_mtime_ns == before
    assert {one.tone for one in heard(second, *TONES)} - {0} == {SECOND_TONE}
    assert vote.exists()
    assert list(recording.made.glob(".unfinished-*")) == []
    assert LASTS == 24
