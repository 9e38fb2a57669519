"""What `test_sheet_counts.py` shares with other tests."""

import asyncio

from hub.meeting.base import Command
from hub.meeting.kinds import AttendanceKind, Form
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import Excluded
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.personnel.ratings import RATED, office_holders
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, SECRETARY
from tests.hub.served import Told
from tests.office.secretariat import ONE, Secretariat, Visitor

COUNTS, PAPER = f"{ONE}/counts", f"{ONE}/paper"
HERE = DELEGATES[:80]
MEMBERS = ("A20", "A21", "A22")
PAPERS = {"issued": "80", "returned": "78", "valid": "75", "invalid": "3"}
ROWS = ((50, 20, 5), (10, 20, 45), (0, 0, 75))
MARKS = ("high", "confidence", "low")
FIGURES = PAPERS | {
    f"{mark}-{row}": str(count)
    for row, counts in enumerate(ROWS)
    for mark, count in zip(MARKS, counts, strict=True)
}


def current(meeting: Meeting) -> str:
    return meeting.rooms["hall"].vote or ""


def entry(meeting: Meeting) -> str:
    entered = meeting.votes[current(meeting)].entry
    return entered.id if entered else ""


def chosen() -> list[tuple[str, Told]]:
    """Return a sitting that has chosen its counting committee by a show of hands."""
    question = PrepareVote(title="Ban kiểm phiếu", form=Form.HANDS)
    return [
        (CLERK, RecordAttendance(sitting="B1", people=HERE, kind=AttendanceKind.PRESENT)),
        (CHAIR, OpenSitting(sitting="B1")),
        (CLERK, question),
        (CHAIR, lambda meeting: OpenVote(vote=current(meeting))),
        (
            CLERK,
            lambda meeting: EnterHands(vote=current(meeting), in_favour=80, against=0, abstain=0),
        ),
        (
            SECRETARY,
            lambda meeting: ConfirmCount(vote=current(meeting), entry=entry(meeting)),
        ),
        (CHAIR, lambda meeting: DeclareResult(vote=current(meeting))),
    ]


def rated() -> list[tuple[str, Told]]:
    """Return the same with a rating of three persons that is being taken on paper."""
    left_out = Excluded(name="Lê Thị Hà", posts="Ủy viên", reason="Chờ nghỉ hưu")
    asked = PrepareRating(title=RATED, persons=office_holders(3), excluded=(left_out,))
    return [
        *chosen(),
        (CLERK, lambda meeting: ChooseCommittee(members=MEMBERS, vote=current(meeting))),
        (CLERK, asked),
        (CHAIR, lambda meeting: OpenVote(vote=current(meeting))),
    ]


def enters(office: Secretariat, person: str, path: str, **changes: str) -> Visitor:
    """Let somebody enter the figures at the page."""
    visitor = office.visitor(person)
    visitor.open(path)
    visitor.fill_in(path, **{**FIGURES, **changes})
    visitor.open(path)
    return visitor


def declare(office: Secretariat, command: Command) -> None:
    """Let whoever presides ask for something at the desk."""

    async def asks() -> None:
        async with office.hub.screen(CHAIR, "desk") as desk:
            await desk.ask(command)

    asyncio.run(asks())
