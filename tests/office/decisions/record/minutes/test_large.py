"""A session of 5,000 events gives its minutes within ten seconds."""

import subprocess
import sys
import time

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.office.decisions.record.minutes.desk import last, page
from tests.office.secretariat import read_pdf
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]


def long_sitting():
    yield CLERK, RecordAttendance(sitting="B1", people=DELEGATES, kind=AttendanceKind.PRESENT)
    yield from ((CHAIR, it) for it in (OpenSitting(sitting="B1"), StartItem(item="2")))
    yield CHAIR, OpenRegistration()
    for number, speaker in enumerate(DELEGATES[5:60], 1):
        yield speaker, AskToSpeak()
        yield CHAIR, lambda m: GiveFloor(request=str(m.number))
        yield CHAIR, lambda m: EndSpeech(speech=str(m.number))
        yield CLERK, PrepareVote(title=f"Nghị quyết {number}", form=Form.NAMED)
        yield CHAIR, lambda m: OpenVote(vote=last(m.votes))
        for who in DELEGATES:
            yield who, lambda m: CastBallot(vote=last(m.votes), choice=Choice.FOR)
        yield CHAIR, lambda m: CloseVote(vote=last(m.votes))
        yield CHAIR, lambda m: DeclareResult(vote=last(m.votes))


def test_the_page_and_the_files_are_there_in_ten_seconds(office, pace, tmp_path):
    secretary = office.opens(None, *long_sitting()).visitor("S1")
    command = [sys.executable, "-m", "nghitruong", "minutes", "1", "--data", str(office.hub.data)]
    began = time.monotonic()
    assert "Nghị quyết 55" in page(secretary)
    shown = time.monotonic()
    subprocess.run([*command, "--out", tmp_path / "out"], check=True, timeout=4 * PATIENCE)
    took = shown - began, time.monotonic() - shown
    print(took)
    assert max(took) < pace.bar(10)
    assert office.meeting().number > 5000
    assert "Nghị quyết 55" in read_pdf((tmp_path / "out" / "bien-ban-du-thao.pdf").read_bytes())
