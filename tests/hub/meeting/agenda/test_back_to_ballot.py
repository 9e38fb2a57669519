"""After the choice of its committee, the desk is led back to a verifiable vote as it was."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.progress import THE_BOARD
from hub.meeting.kinds import Form, StepKind
from hub.meeting.state.vote_state import A_MOTION
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.vote_start import PrepareVote
from tests.hub.meeting.electing import Electing
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.hub.meeting.voting import PRESENT_80


def after_the_vote_on_the_committee(*, election):
    hall = Electing(secret_verifiable=True).planned().named("ct", "Lê Văn An").listed()
    ballot = (
        hall.ballot("ct")
        if election
        else PrepareVote(title="Miễn nhiệm", about=A_MOTION, form=Form.SECRET)
    )
    ballot = replace(ballot, verifiable=True, seconds=240)
    hall.asked(ballot).asked(PrepareVote(title="Bầu Ban kiểm phiếu", about=THE_BOARD))
    return hall.let_open().pressed(PRESENT_80).closed().declared(), ballot


@pytest.mark.parametrize("election", [False, True])
def test_the_members_are_put_down_and_the_same_vote_is_prepared(election):
    hall, ballot = after_the_vote_on_the_committee(election=election)
    first = next_steps(hall.meeting, "hall")[0]
    assert (first.kind, first.vote) == (StepKind.COUNTING_BOARD, hall.vote_id)
    hall.ask(CLERK, ChooseCommittee(members=DELEGATES[10:13], vote=hall.vote_id))
    assert next_steps(hall.meeting, "hall")[0].command == ballot


def test_another_item_leaves_the_vote_behind():
    hall, ballot = after_the_vote_on_the_committee(election=False)
    hall.now += 1
    hall.ask(CHAIR, StartItem(item=hall.meeting.agenda[1]))
    assert ballot not in [step.command for step in next_steps(hall.meeting, "hall")]
