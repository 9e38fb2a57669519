"""A small session with a speech and a vote, and a secretary who works on its minutes."""

import re
from html import unescape

from sqlalchemy import select

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.speaking.written_opinions import SendInWriting
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.documents.pipeline.erasure import FINISH_ERASING
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.jobs.worker import Worker
from office.record.minutes.slice import SLICE
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.members.council import SIX, council
from tests.office.secretariat import ONE
from tests.pace import PATIENCE
from tests.servers import wait_until

MINUTES = f"{ONE}/minutes"
CLOSED, WORD, SUBMIT = f"{MINUTES}/closed", f"{MINUTES}/word", f"{MINUTES}/submit"
BEHIND_DOORS = "Kế hoạch sơ tán"


def last(records):
    return list(records)[-1]


def opening(sitting, *, closed=False):
    present = RecordAttendance(
        sitting=sitting, people=tuple(sorted(SIX)), kind=AttendanceKind.PRESENT
    )
    return (CLERK, present), (CHAIR, OpenSitting(sitting=sitting, closed=closed))


MORNING = (
    *opening("B1"),
    (CHAIR, StartItem(item="2")),
    (CHAIR, OpenRegistration()),
    ("A5", AskToSpeak()),
    (CHAIR, lambda m: GiveFloor(request=last(m.requests))),
    (CHAIR, lambda m: EndSpeech(speech=str(m.number))),
    (CLERK, PrepareVote(title="Mức hỗ trợ", form=Form.NAMED)),
    (CHAIR, lambda m: OpenVote(vote=last(m.votes))),
    *((who, lambda m: CastBallot(vote=last(m.votes), choice=Choice.FOR)) for who in sorted(SIX)),
    (CHAIR, lambda m: CloseVote(vote=last(m.votes))),
    (CHAIR, lambda m: DeclareResult(vote=last(m.votes))),
    (CHAIR, FinishItem(item="2")),
)
WHOLE_DAY = (
    *MORNING,
    (CHAIR, CloseSitting(sitting="B1")),
    *opening("B2", closed=True),
    (CHAIR, StartItem(item="5")),
    ("A4", SendInWriting(text=BEHIND_DOORS)),
    (CHAIR, FinishItem(item="5")),
    (CHAIR, CloseSitting(sitting="B2")),
)


def secretary_of(office, script):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    return office.opens(council(), *script).visitor("S1")


def page(visitor, path=MINUTES):
    assert visitor.open(path).status_code == 200, visitor.text()
    return visitor.text()


def key_of(visitor, start):
    return unescape(start + visitor.page.partition(f'data-line="{start}')[2].partition('"')[0])


def write(visitor, line, text, act="change", reason="Ghi theo ý", path=MINUTES):
    page(visitor, f"{path}?line={line}")
    form = f"{path}?{'insert' if act == 'insert' else 'change'}"
    return visitor.fill_in(form, text=text, reason=reason, act=act)


def until_worked(papers):
    def idle():
        own = select(jobs.c.id).filter_by(periodic=None).where(jobs.c.state.in_(ACTIVE))
        with papers.office.connect() as connection:
            return not connection.scalar(own.where(jobs.c.kind != "pipeline.render"))

    # The hub's own worker may be quicker; then there is only its end to wait for.
    Worker(papers.office, papers.settings, [*SLICE.jobs, FINISH_ERASING]).run_due()
    wait_until(idle, PATIENCE)


def submit(visitor, papers, **changes):
    page(visitor)
    if asked := re.search(r'name="compared"\s+value="([^"]+)"', visitor.page):
        changes["compared"] = asked[1]
    visitor.follow(visitor.fill_in(SUBMIT, **changes))
    until_worked(papers)
    return page(visitor)
