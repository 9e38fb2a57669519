"""Recordings are deleted after their period, with a warning, and never while they are needed."""

import re
from datetime import date

import pytest

from db.engine import write
from hub.auth.service import DAY, Door
from hub.meeting.media.clips import ASKED, MADE
from office.decisions.record.recordings.retention import EXPIRE, TRASH
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.recordings.tables import deletions
from office.kit.jobs import enqueue
from tests.hub.auth.hall import ADMIN, CLERK
from tests.office.decisions.record.recordings.recorded import LASTS, held
from tests.office.decisions.record.recordings.retention_helpers import add_minutes, record
from tests.office.papers.registers.desk import read
from tests.office.public.submissions.jobs import run_jobs
from tests.office.secretariat import ONE
from tests.office.sessions.documents.papers import papers_in

PATH, PERIOD = "/office/recordings", "/office/recordings/period"


def send(house, person: str, action: str, **fields: str):
    visitor = house.signed_in(person, Door.DESK)
    visitor.open(PATH)
    visitor.fill_in(action, **fields)
    return visitor


def set_period(house, days: str) -> None:
    administrator = send(house, ADMIN, PERIOD, days=days)
    if administrator.answer.status_code == 200:
        administrator.fill_in(PERIOD)
    administrator.follow(administrator.answer)


def wait(house, days: int) -> None:
    house.now += days * DAY
    with write(house.office) as connection:
        enqueue(connection, EXPIRE)
    run_jobs(house, EXPIRE)


@pytest.mark.both_databases
def test_an_old_recording_is_deleted_two_weeks_after_the_warning(backoffice):
    house, folder = backoffice, record(backoffice)
    add_minutes(house)
    wait(house, 400)
    assert folder.exists()
    assert send(house, ADMIN, PERIOD, days="29").answer.status_code == 400
    assert "1 bản ghi sẽ bị xóa ngày 18/01/2028" in send(house, ADMIN, PERIOD, days="30").text()
    assert "Chưa đặt thời hạn" in read(house.signed_in(CLERK, Door.DESK), PATH)

    set_period(house, "30")
    wait(house, 0)
    assert "1 bản ghi sắp bị xóa" in read(house.signed_in(CLERK, Door.DESK), "/office")
    wait(house, 13)
    assert folder.exists()
    wait(house, 1)
    assert list(folder.parents[1].rglob("*.opus")) == []
    assert house.rows(deletions, "session", "sitting") == [(1, "B1")]
    administrator = house.signed_in(ADMIN, Door.DESK)
    assert "sắp bị xóa" not in read(administrator, "/office")
    assert re.search("Việc xóa bản ghi: .*phiên họp: .*B1", read(administrator, "/office/audit"))

    folder.mkdir()  # as a restore does
    wait(house, 1)
    assert folder.exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("papers", "until", "stays"),
    [
        ({}, LASTS, True),
        ({"minutes:10": "issued", "minutes:1": "annulled"}, LASTS, True),
        ({"minutes:1": "issued", "minutes:1:correction:1": "signing"}, LASTS, True),
        ({"minutes:1": "issued"}, 5, True),
        ({"proceedings:1:minutes": "issued"}, LASTS, False),
    ],
)
def test_a_recording_waits_for_the_close_and_the_minutes(backoffice, papers, until, stays):
    folder = record(backoffice, until)
    for subject, state in papers.items():
        add_minutes(backoffice, subject, state)
    set_period(backoffice, "30")
    for days in (16, 13):
        wait(backoffice, days)
        assert folder.exists()
    wait(backoffice, 1)
    assert folder.exists() == stays


@pytest.mark.slow
def test_a_kept_recording_gets_a_new_warning_and_is_not_deleted_while_it_is_cut(backoffice):
    house, folder = backoffice, record(backoffice)
    set_period(house, "30")
    send(house, ADMIN, PATH, choice="release")
    wait(house, 20)
    assert send(house, CLERK, PATH, choice="reset").answer.status_code == 400
    send(house, CLERK, PATH, choice="keep")
    wait(house, 20)
    send(house, ADMIN, PATH, choice="release")
    wait(house, 0)
    assert folder.exists()
    RecordingFolder(folder).request_clips()
    wait(house, 14)
    assert folder.exists()
    (folder / MADE / ASKED).unlink()
    wait(house, 1)
    assert not folder.exists()


@pytest.mark.slow
def test_an_interrupted_deletion_is_finished_and_logged_once(backoffice):
    left = backoffice.doors.settings.recordings_dir / TRASH / "1" / "B1"
    for _ in range(2):
        left.mkdir(parents=True)
        wait(backoffice, 1)
        assert not left.exists()
    assert backoffice.rows(deletions, "session", "sitting") == [(1, "B1")]


@pytest.mark.slow
def test_the_pages_say_that_a_recording_was_deleted(office):
    held(office.hub)
    with papers_in(office.hub.data) as papers, papers.change() as tx:
        tx.insert(deletions, session=1, sitting="B1", day=date(2026, 12, 1))
    office.hub.start()
    clerk = office.visitor("C1")
    assert "01/12/2026" in read(clerk, f"{ONE}/recordings")
    speech = re.search(rf"{ONE}/transcripts/\d+", clerk.page)[0]
    assert "01/12/2026" in read(clerk, speech)
    clerk.open(f"{ONE}/recordings/B1/floor.opus")
    assert "01/12/2026" in clerk.text()
