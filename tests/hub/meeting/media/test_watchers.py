"""Guests and observers follow in sound and picture from anywhere, unless they are shut out."""

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL
from hub.meeting.media.admission import Admit, own_admission
from hub.meeting.media.gates import LOBBY, Gate, Track, listening, lobby_gates
from hub.meeting.media.reception import hears, sender, staged, voices
from hub.meeting.media.watchers import watches
from hub.meeting.people import Party, Person, Role
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.home import HOME, AttendFromHome
from hub.meeting.state.meeting import Meeting
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.hub.meeting.voting import Voting

ONE = Party(person="X")
WATCHERS = [
    *((Role.OBSERVER, room) for room in (HALL, HOME, "remote1")),
    *((role, room) for role in (Role.INVITEE, Role.BEHALF) for room in (HALL, "remote1")),
]


def sitting() -> Voting:
    return Voting().here(DELEGATES[:60]).given((CLERK, AttendFromHome(person="A5")))


def with_one(world: Voting, room: str, *roles: Role) -> Meeting:
    one = Person(id="X", name="Khách", roles=roles, room=room)
    return replace(world.meeting, people={**world.meeting.people, "X": one})


@pytest.mark.parametrize(("role", "room"), WATCHERS)
def test_once_inside_they_get_the_hall_and_send_nothing(role: Role, room: str) -> None:
    meeting = let_in(with_one(sitting(), room, role))
    assert ONE in listening(meeting)
    assert hears(meeting, ONE)
    assert staged(meeting, HALL, ONE) == (Party(room=HALL),)
    assert Party(room=HALL) in voices(meeting, HALL, ONE)
    for place in (False, True):
        with pytest.raises(UserError):
            sender(meeting, "X", frozenset({role}), HALL, place=place)


@pytest.mark.parametrize(("role", "room"), WATCHERS)
def test_a_closed_sitting_shuts_them_out(role: Role, room: str) -> None:
    world = sitting().given((CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")))
    assert ONE not in listening(let_in(with_one(world, room, role)))


def let_in(meeting: Meeting) -> Meeting:
    return replace(meeting, admitted={"B1": frozenset({ONE, Party(room="remote1")})})


@pytest.mark.parametrize(("role", "room"), WATCHERS)
def test_only_in_the_hall_they_need_no_admission(role: Role, room: str) -> None:
    meeting = with_one(sitting(), room, role)
    assert (ONE in listening(meeting)) == (room == HALL)
    assert own_admission(meeting, "X") is (False if room == HOME else None)


@pytest.mark.parametrize("role", [Role.INVITEE, Role.DELEGATE])
def test_whoever_may_speak_from_home_comes_through_the_door(role: Role) -> None:
    meeting = with_one(sitting(), HOME, role, Role.OBSERVER)
    assert not watches(meeting, "X")
    assert own_admission(meeting, "X") is False
    assert ONE not in listening(meeting)


def test_only_a_small_picture_passes_at_the_door_and_only_until_one_is_in() -> None:
    world, face = sitting(), Gate(Party(person="A5"), Track.THUMBNAIL, LOBBY)
    assert {gate for gate in lobby_gates(world.meeting) if gate.party == face.party} == {face}
    assert face not in lobby_gates(world.given((CLERK, Admit(people=("A5",)))).meeting)
