"""A golden journal of a lost quorum and a blind count: `python -m tests.hub.golden.stage`, once."""

from hub.meeting.kinds import AttendanceKind, Form
from hub.meeting.sitting.attendance import CheckIn, LeaveEarly, RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.votes.desk_counts import EnterFigures
from hub.meeting.votes.vote_end import ContinueVote
from hub.meeting.votes.vote_quorum import AwaitQuorum
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, SECRETARY, plan

NAME, VOTE = "v8-stage", "4"
FIGURES = {"issued": 57, "returned": 57, "invalid": 1, "in_favour": 50, "against": 4, "abstain": 2}
SCRIPT = (
    (CHAIR, OpenSitting(sitting="B1")),
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:57], kind=AttendanceKind.PRESENT)),
    (CLERK, PrepareVote(title="Nghị quyết", form=Form.PAPER)),
    (CHAIR, OpenVote(vote=VOTE)),
    ("A9", LeaveEarly(sitting="B1")),
    (CHAIR, AwaitQuorum(vote=VOTE)),
    ("A9", CheckIn(sitting="B1")),
    (CHAIR, ContinueVote(vote=VOTE)),
    (CLERK, EnterFigures(vote=VOTE, figures=FIGURES)),
    (SECRETARY, EnterFigures(vote=VOTE, figures=FIGURES)),
    (CHAIR, DeclareResult(vote=VOTE)),
)

if __name__ == "__main__":
    council = Written(plan())
    for who, command in SCRIPT:
        council.ask(who, command)
    keep(NAME, council.chain.rows)
