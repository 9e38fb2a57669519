"""An election's result is shown though the hall has gone on to another item."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL
from hub.meeting.kinds import SceneKind
from hub.meeting.sitting.hall import scene_of
from hub.meeting.sitting.sittings import ResumeSitting, SuspendSitting
from tests.hub.meeting.electing import Electing
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.voting import PRESENT_80


@pytest.mark.parametrize("with_break", [False, True])
def test_a_result_declared_under_another_item_stands_until_the_next(with_break: bool) -> None:
    hall = Electing().planned().named("ct", "An").listed()
    hall.given((CHAIR, StartItem(item="2"))).after(5)
    hall.asked(replace(hall.ballot("ct"), item="1")).let_open()
    hall.gave(*((who, "y") for who in PRESENT_80)).closed().opened_box().after(5)
    if with_break:
        hall.given((CHAIR, SuspendSitting(sitting="B1"))).after(600)
        hall.given((CHAIR, ResumeSitting(sitting="B1"))).after(5)
    hall.declared().after(5)
    assert scene_of(hall.meeting, HALL).kind is SceneKind.RESULT
    hall.given((CHAIR, StartItem(item="3")))
    assert scene_of(hall.meeting, HALL).kind is SceneKind.ITEM
