"""A golden journal of delegates not reached: `python -m tests.hub.golden.unreached`, once."""

from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.sitting.attendance import CheckInCard, RecordAttendance
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, SECRETARY, plan

NAME = "v15-unreached"
SCRIPT = (
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:60], kind=AttendanceKind.PRESENT)),
    (CHAIR, OpenSitting(sitting="B1")),
    ("R1", CheckInCard(sitting="B1", person="A81", room="remote1")),
    (CLERK, AttendFromHome(person="A5")),
    (CLERK, AttendFromHome(person="A6")),
)

if __name__ == "__main__":
    council = Written(plan()).given(*SCRIPT).cut_off(["A6"])
    vote = council.meeting.next_id
    council.ask(CLERK, PrepareVote(title="Nghị quyết", form=Form.HANDS))
    council.given((CHAIR, OpenVote(vote=vote)), ("A5", CastBallot(vote=vote, choice=Choice.FOR)))
    entry = council.meeting.next_id
    council.ask(CLERK, EnterHands(vote=vote, in_favour=41, against=16, abstain=0, hall_only=True))
    council.ask(SECRETARY, ConfirmCount(vote=vote, entry=entry))
    council.ask(CHAIR, DeclareResult(vote=vote))
    keep(NAME, council.chain.rows)
