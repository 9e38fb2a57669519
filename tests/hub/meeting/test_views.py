"""Which parts each kind of eyes is shown, and what of oneself."""

from collections.abc import Iterator

import pytest
from msgspec import NODEFAULT
from msgspec.structs import fields

from hub.meeting import views
from hub.meeting.base import HALL
from hub.meeting.people import Role
from hub.meeting.shape import Shape
from hub.meeting.sitting.summaries import AppointGroupSecretary
from hub.meeting.viewers import ViewerKind
from tests.hub.meeting.sentences import CHAIR, CLERK, Sitting85
from tests.hub.meeting.sitting.discussion_helpers import Groups
from tests.hub.meeting.voting import PRESENT_80, Voting

ALL = {"session", "agenda", "vote", "votes", "proceedings", "versions"}
SEATED = ALL | {"groups", "people", "plan", "attendance", "floor", "scene"}
SEATED |= {"questioning", "elections", "presentation", "box", "call"}
SEEN = {
    ViewerKind.DESK: SEATED | {"notices", "wall", "desk", "questions", "notes"},
    ViewerKind.CLERK: SEATED | {"notices", "wall", "desk", "questions", "notes"},
    ViewerKind.HALL: SEATED,
    ViewerKind.FLOOR: SEATED,
    ViewerKind.REMOTE: SEATED,
    ViewerKind.GUEST: SEATED,
    ViewerKind.OBSERVER: SEATED - {"presentation"},
    ViewerKind.TECHNICIAN: SEATED | {"notices", "wall", "desk"},
    ViewerKind.PUBLIC: ALL,
    ViewerKind.CALLER: {"call"},
}


@pytest.mark.parametrize("eyes", ViewerKind)
def test_eyes_are_shown_the_parts_of_the_table_and_no_other(eyes: ViewerKind) -> None:
    look = views.ViewContext(Voting().here(PRESENT_80).opened().meeting, HALL, eyes)
    assert set(views.parts_for(eyes)) == SEEN[eyes]
    assert {name for name in views.VIEWS if views.part_json(name, look)} <= SEEN[eyes]


def test_the_hall_is_shown_on_the_desk_as_the_hall_sees_it() -> None:
    meeting = Voting().here(PRESENT_80).opened().meeting
    desk, hall = (
        views.part_json("scene", views.ViewContext(meeting, HALL, e))
        for e in (ViewerKind.DESK, ViewerKind.HALL)
    )
    assert desk == hall
    assert "tally" in views.part_json("vote", views.ViewContext(meeting, HALL, ViewerKind.DESK))


def test_the_same_pieces_of_state_are_read_until_something_happens() -> None:
    voting = Voting().here(PRESENT_80).opened()
    for name in views.VIEWS:
        look = views.ViewContext(voting.meeting, HALL, ViewerKind.DESK)
        assert all(
            a is b for a, b in zip(views.reads(name, look), views.reads(name, look), strict=True)
        )


def test_what_is_ones_own_tells_who_one_is_and_nothing_of_a_stranger() -> None:
    meeting = Sitting85().meeting
    own = views.own_json(meeting, CHAIR, HALL, ViewerKind.DESK)
    assert own["person"] == CHAIR
    assert Role.PRESIDING in own["roles"]
    assert views.own_json(meeting, "nobody", HALL, ViewerKind.DESK) == {}


def _kinds(of: type[Shape]) -> Iterator[type[Shape]]:
    for kind in of.__subclasses__():
        yield kind
        yield from _kinds(kind)


def test_what_has_no_value_in_a_shape_is_none_and_nothing_else() -> None:
    """A snapshot leaves out what is at its default; a patch takes away what has become None."""
    kinds = list(_kinds(Shape))
    assert len(kinds) > 20
    for kind in kinds:
        assert {field.default for field in fields(kind)} <= {None, NODEFAULT}, kind


def test_a_groups_queue_is_made_anew_when_a_guest_in_it_becomes_its_secretary() -> None:
    """A closed sitting shuts out a guest, but not a secretary."""
    world = Groups().begun()
    before = views.reads("floor", views.ViewContext(world.meeting, "to2", ViewerKind.DESK))
    world.given((CLERK, AppointGroupSecretary(room="to2", to="I1")))
    assert views.reads("floor", views.ViewContext(world.meeting, "to2", ViewerKind.DESK)) != before
