"""Whom each place of a screen shows: names stay on a narrow line, pictures go; walls show rooms."""

from types import SimpleNamespace
from typing import Any

from hub.app.slots import ForwardingState, SlotAssignment, SlotCounts, Subscription, assign_slots
from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track, gates
from hub.meeting.people import Party
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.viewers import ViewerKind
from tests.hub.meeting.discussions import discussion
from tests.hub.meeting.media.gates_helpers import CLOSE, FEED, REMOTE, apart
from tests.hub.meeting.sentences import CHAIR, SECRETARY, Sitting85

A82, A83 = Party(person="A82"), Party(person="A83")
ALL = SlotCounts(stage=2, voices=2, faces=2, screen=1)


def shown(
    sitting: Sitting85,
    party: Party,
    *,
    eyes: ViewerKind = ViewerKind.REMOTE,
    room: str = "hall",
    **more: Any,
) -> SlotAssignment:
    """Return what a screen shows while these parties send."""
    screen: Any = SimpleNamespace(room=room, viewer=eyes)
    sending = more.pop("sending", (REMOTE, FEED, A83, A82))
    look = Subscription(party, more.pop("places", ALL), heard=True, tab="t", **more)
    return assign_slots(
        sitting.meeting, screen, look, ForwardingState(gates(sitting.meeting), sending)
    )


def test_a_participant_sees_the_stage_hears_the_hall_and_sees_the_others_small() -> None:
    sitting = apart().given((CHAIR, GiveFloorTo(person="A83")))
    told = shown(sitting, A82)
    assert told.slots.stage == ("person/A83", "")
    assert told.slots.voices == ("room/hall", "")
    assert told.slots.faces == ("room/remote1", "room/hall")
    assert told.slots.screen == ("person/A83",)
    assert told.wanted == (
        (A83, Track.FULL),
        (A83, Track.VOICE),
        None,
        None,
        (FEED, Track.VOICE),
        None,
        (REMOTE, Track.THUMBNAIL),
        (FEED, Track.THUMBNAIL),
        (A83, Track.SCREEN),
    )
    assert len(told.wanted) == len(ALL.sections(heard=True))


def test_the_gallery_names_all_who_pass_however_few_places_a_screen_has() -> None:
    sending = (REMOTE, FEED, A83, A82, Party(person="A5"))
    told = shown(apart(), A82, places=SlotCounts(stage=1, faces=1), faces=(A83,), sending=sending)
    assert told.slots.gallery == ("room/remote1", "person/A83")
    assert told.slots.faces == ("person/A83",)


def test_whoever_is_shut_out_learns_neither_who_speaks_nor_who_attends() -> None:
    sitting = apart().given((CHAIR, CLOSE), (CHAIR, GiveFloorTo(person="A5")))
    told = shown(sitting, Party(person="O1"), eyes=ViewerKind.OBSERVER, faces=(A82,))
    slots = told.slots
    assert not any((*slots.stage, *slots.voices, *slots.faces, *slots.screen, *slots.gallery))
    assert told.wanted == (None,) * len(ALL.sections(heard=True))


def test_a_narrow_line_keeps_names_and_voices() -> None:
    sitting = apart().given((CHAIR, GiveFloorTo(person="A83")))
    few = shown(sitting, A82, spares="faces")
    assert few.slots.faces == ("", "")
    assert (A83, Track.FULL) in few.wanted
    none = shown(sitting, A82, spares="pictures")
    assert none.slots.stage == ("person/A83", "")
    tracks = {one[1] for one in none.wanted if one}
    assert tracks == {Track.VOICE}
    assert [place.kind for place in ALL.sections(heard=False)] == ["video"] * 5


def test_nobody_shares_a_screen_with_themselves() -> None:
    sitting = apart().given((CHAIR, GiveFloorTo(person="A83")))
    assert shown(sitting, A83).slots.screen == ("",)


def test_a_wall_shows_other_rooms_and_no_single_face() -> None:
    sitting = discussion().given((SECRETARY, Admit(places=("remote1",))))
    assert shown(sitting, FEED, eyes=ViewerKind.HALL).slots.faces == ("room/remote1", "")
    sitting.given(("A82", CheckIn(sitting="B1")), (CHAIR, GiveFloorTo(person="A82")))
    on_stage = shown(sitting, FEED, eyes=ViewerKind.HALL)
    assert on_stage.slots.stage[0] == "room/remote1"
    assert on_stage.slots.faces == ("", "")
    assert on_stage.slots.gallery == ("room/remote1",)


def test_a_desk_sees_whom_it_asks_for_and_nobody_before_the_door() -> None:
    sitting = discussion()
    places = SlotCounts(faces=2)
    asked: dict[str, Any] = {"eyes": ViewerKind.DESK, "places": places, "faces": (REMOTE,)}
    chair = Party(person=CHAIR)
    assert shown(sitting, chair, **asked).slots.faces == ("", "")
    sitting.given((SECRETARY, Admit(places=("remote1",))))
    assert shown(sitting, chair, **asked).slots.faces == ("room/remote1", "")
    assert shown(sitting, chair, eyes=ViewerKind.DESK, places=SlotCounts()).wanted == ()
