"""A golden journal with a loss of events: `python -m tests.hub.golden.losses`, once."""

from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.votes.loss_assessment import Evidence, assess_loss
from hub.meeting.votes.losses import AcceptLoss
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, plan

NAME = "v16-losses"

if __name__ == "__main__":
    council = Written(plan(settings=Settings(secret_electronic=True)))
    council.ask(CHAIR, OpenSitting(sitting="B1"))
    council.ask(
        CLERK, RecordAttendance(sitting="B1", people=DELEGATES, kind=AttendanceKind.PRESENT)
    )
    vote = council.meeting.next_id
    council.ask(CLERK, PrepareVote(title="Miễn nhiệm", form=Form.SECRET))
    council.ask(CHAIR, OpenVote(vote=vote))
    stored = council.meeting
    council.after(5).ask("A2", DropSecretBallot(vote=vote, choice=Choice.FOR))
    known = council.meeting
    evidence = Evidence(stored, known, known.number, known.at, restores=True, certain=True)
    council.after(20).ask(HUB_ACTOR, assess_loss(evidence, [vote]))
    council.after(20).ask(CHAIR, AcceptLoss(number=known.number + 1))
    keep(NAME, council.chain.rows)
