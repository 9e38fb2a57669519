"""An old result does not come back when a later item or speech ends."""

import pytest

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HALL
from hub.meeting.kinds import SubjectKind
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.undo import Undo
from hub.meeting.state.vote_state import Subject
from hub.meeting.viewers import ViewerKind
from hub.meeting.views import ViewContext, part_json
from tests.hub.meeting.askings import ends
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.voting import PRESENT_80, Voting


def shown(world: Voting) -> tuple[str, bool]:
    context = ViewContext(world.meeting, HALL, ViewerKind.HALL)
    return part_json("scene", context)["kind"], "left_behind" in part_json("vote", context)


def declared(kind: SubjectKind = SubjectKind.PROCEDURE) -> Voting:
    world = Voting().here(PRESENT_80).given((CHAIR, StartItem(item="1"))).after(1)
    world.opened(item="1", about=Subject(kind=kind)).pressed(PRESENT_80).closed().declared()
    assert shown(world) == ("result", False)
    return world.after(5)


@pytest.mark.parametrize("kind", [SubjectKind.AGENDA, SubjectKind.PROCEDURE])
def test_after_the_next_item(kind: SubjectKind) -> None:
    world = declared(kind).given((CHAIR, StartItem(item="2"))).after(900)
    assert shown(world.when(CHAIR, FinishItem(item="2"))) == ("welcome", True)


def test_after_a_speech_until_it_is_annulled() -> None:
    world = declared().given((CHAIR, GiveFloorTo(person="A5")))
    ends(world)
    assert shown(world) == ("item", True)
    assert shown(world.annulled()) == ("item", False)


def test_undoing_the_next_item_brings_the_result_back() -> None:
    world = declared().given((CHAIR, StartItem(item="2")))
    assert shown(world.when(CHAIR, Undo(number=world.meeting.number))) == ("result", False)
