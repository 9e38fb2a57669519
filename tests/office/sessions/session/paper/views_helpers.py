"""What `test_views.py` shares with other tests."""

from hub.meeting.base import Command
from hub.meeting.kinds import AttendanceKind, Form
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.hub.served import Told
from tests.office.secretariat import ONE, Secretariat, read_pdf

PAPER, COUNTS = f"{ONE}/paper", f"{ONE}/counts"
TITLE = "Bầu Ủy viên Ủy ban nhân dân tỉnh"
HERE, AWAY = DELEGATES[:60], DELEGATES[60:64]


def sitting() -> list[tuple[str, Told]]:
    """Return a sitting with 60 present, and 4 away with leave."""
    away = {"kind": AttendanceKind.ABSENT_EXCUSED, "reason": "Đi công tác"}
    return [
        (CLERK, RecordAttendance(sitting="B1", people=HERE, kind=AttendanceKind.PRESENT)),
        (CLERK, RecordAttendance(sitting="B1", people=AWAY, **away)),  # type: ignore[arg-type]
        (CHAIR, OpenSitting(sitting="B1")),
    ]


def opened(form: Form) -> list[tuple[str, Told]]:
    """Return a vote of a form that was opened."""

    def opens(meeting: Meeting) -> Command:
        return OpenVote(vote=meeting.rooms["hall"].vote or "")

    return [*sitting(), (CHAIR, PrepareVote(title=TITLE, form=form)), (CHAIR, opens)]


def vote_of(office: Secretariat) -> str:
    return office.meeting().rooms["hall"].vote or ""


def printed(office: Secretariat, person: str, sheet: str, query: str = "") -> str:
    """Return what a sheet says as PDF; the page says the same words."""
    visitor = office.visitor(person)
    answer = visitor.browser.get(f"{PAPER}/{sheet}/pdf{query}")
    assert answer.headers["content-type"] == "application/pdf", answer.text[-500:]
    return " ".join(read_pdf(answer.content, "-layout").split())
