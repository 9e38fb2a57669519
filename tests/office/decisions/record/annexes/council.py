"""A council with a seat plan, and a sitting in which it decides one item."""

from msgspec.structs import replace

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import AttendanceKind, Choice
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.state.meeting import Seat, SeatPlan
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, people, plan

REASON, FORMULA = "Nằm viện", "=Lê Công Thức"
SEATS = tuple(
    Seat(id=who, label=who, x=at % 15 * 40, y=at // 15 * 50) for at, who in enumerate(DELEGATES)
)


def seated():
    placed = tuple(replace(one, seat=one.id) if one.mandate else one for one in people())
    placed = tuple(replace(one, name=FORMULA) if one.id == "A80" else one for one in placed)
    return plan(people=placed, seats=SeatPlan(width=600, height=300, seats=SEATS))


def last(known):
    return list(known)[-1]


def script():
    """A7 speaks on item 2; on item 3, A1 to A50 are in favour, A51 against, A52 abstains."""
    choices = [*[Choice.FOR] * 50, Choice.AGAINST, Choice.ABSTAIN]
    away = {"kind": AttendanceKind.ABSENT_EXCUSED, "reason": REASON}
    return (
        (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:70], kind=AttendanceKind.PRESENT)),
        (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[70:72], **away)),
        (CHAIR, OpenSitting(sitting="B1")),
        (CHAIR, StartItem(item="2")),
        (CHAIR, OpenRegistration()),
        ("A7", AskToSpeak()),
        (CHAIR, lambda m: GiveFloor(request=last(m.requests))),
        (CHAIR, lambda m: EndSpeech(speech=str(m.number))),
        (CHAIR, FinishItem(item="2")),
        (CHAIR, StartItem(item="3")),
        (CLERK, PrepareVote(title="Nghị quyết học phí", item="3")),
        (CHAIR, lambda m: OpenVote(vote=last(m.votes))),
        *(
            (who, lambda m, choice=choice: CastBallot(vote=last(m.votes), choice=choice))
            for who, choice in zip(DELEGATES, choices, strict=False)
        ),
        (CHAIR, lambda m: CloseVote(vote=last(m.votes))),
        (CHAIR, lambda m: DeclareResult(vote=last(m.votes))),
    )
