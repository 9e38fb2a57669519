"""The ledger's session of questions, which also hears a report and adopts a resolution."""

from msgspec.structs import replace

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import Choice, ItemKind
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.meeting import Item
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR
from tests.office.oversight.ledger import hall

DRAFT = Item(id="r", title="Nghị quyết về phí", kind=ItemKind.DRAFT_RESOLUTION, sitting="B1")


def session():
    """Return the plan and the script, which ends with the first sitting."""

    def vote(meeting):
        return meeting.rooms["hall"].vote

    (_, planning), *script = hall._script()
    plan = planning.plan
    regular = replace(plan.session, kind="Thường lệ")
    return replace(plan, items=(*plan.items, DRAFT), session=regular), [
        *script,
        (CHAIR, FinishItem(item="q")),
        (CHAIR, StartItem(item="r")),
        (CHAIR, PrepareVote(title=DRAFT.title, item="r")),
        (CHAIR, lambda m: OpenVote(vote=vote(m))),
        *((who, lambda m: CastBallot(vote=vote(m), choice=Choice.FOR)) for who in hall.HERE[:4]),
        (CHAIR, lambda m: CloseVote(vote=vote(m))),
        (CHAIR, lambda m: DeclareResult(vote=vote(m))),
        (CHAIR, CloseSitting(sitting="B1")),
    ]
