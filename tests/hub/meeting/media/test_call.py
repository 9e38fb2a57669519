"""An online meeting's call: who is heard and seen, and what guests of its link get."""

import pytest
from msgspec.structs import replace

from hub.app.slots import ForwardingState, SlotCounts, Subscription, assign_slots
from hub.errors import UserError
from hub.meeting import views
from hub.meeting.base import HALL, HUB_ACTOR
from hub.meeting.media import reception
from hub.meeting.media.call import (
    MAX_CALLERS,
    MAX_WAITING,
    AnswerGuest,
    AskToJoin,
    ChangeCaller,
    EndCall,
    JoinCall,
    LeaveCall,
    RecordCall,
    RenewGuestLink,
)
from hub.meeting.media.gates import Track, gates, listening, lobby_gates
from hub.meeting.media.recording import Recorded, recorded
from hub.meeting.media.stage import shares_screen
from hub.meeting.people import Party
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.viewer_roles import viewer_for
from hub.meeting.viewers import ViewerKind
from hub.screens import Screen
from tests.hub.meeting.media.call_helpers import ADMIT, GUEST, MEMBER, call
from tests.hub.meeting.sentences import CHAIR, Sitting85

REFUSE = AnswerGuest(guest=GUEST, admit=False)


def passing(world: Sitting85, track: Track = Track.VOICE) -> set[str]:
    return {gate.party.person for gate in gates(world.meeting) if gate.track is track}


def viewer(world: Sitting85, screen: str, person: str) -> ViewerKind | None:
    return viewer_for(screen, world.meeting.roles_of(person), world.meeting, person)


def assert_guest_is_out(world: Sitting85) -> None:
    assert viewer(world, "guest", GUEST) is None
    assert GUEST not in passing(world)
    assert Party(person=GUEST) not in listening(world.meeting)
    world.refused(GUEST, JoinCall(), "not_allowed")
    with pytest.raises(UserError, match="not_in_call"):
        reception.receiver(world.meeting, GUEST, ViewerKind.CALLER, HALL)


def test_a_guest_gets_the_call_and_only_while_admitted() -> None:
    world = call().refused(MEMBER, ADMIT, "not_allowed")
    assert_guest_is_out(world)
    assert_guest_is_out(world.given((CHAIR, REFUSE)).refused(CHAIR, REFUSE, "nothing_changed"))
    world.given((CHAIR, ADMIT), (GUEST, JoinCall()))
    assert passing(world) == {CHAIR, MEMBER, GUEST}
    assert views.parts_for(viewer(world, "guest", GUEST)) == ("call",)
    part = views.part_json("call", views.ViewContext(world.meeting, HALL, ViewerKind.CALLER))
    assert (part["callers"][GUEST]["name"], "guests" in part) == ("Lê Hà", False)
    assert reception.sender(world.meeting, GUEST, frozenset(), HALL, place=True).person == GUEST
    for command in (AskToSpeak(), EndCall(), ADMIT, LeaveCall(person=MEMBER)):
        world.refused(GUEST, command, "not_allowed")
    assert_guest_is_out(world.given((CHAIR, REFUSE)))
    world.refused(HUB_ACTOR, AskToJoin(guest=GUEST, name="Hà"), "changed_meanwhile")


def test_a_moderator_switches_others_off_but_never_on() -> None:
    world = call().given((CHAIR, ChangeCaller(person=MEMBER, muted=True, camera=False)))
    assert passing(world) == passing(world, Track.THUMBNAIL) == {CHAIR}
    world.refused(CHAIR, ChangeCaller(person=MEMBER, muted=False), "not_allowed")
    world.refused(CHAIR, ChangeCaller(person=MEMBER, camera=True), "not_allowed")
    world.refused(MEMBER, ChangeCaller(person=CHAIR, muted=True), "not_allowed")
    (unmuted,) = world.ask(MEMBER, ChangeCaller(muted=False))
    assert passing(world) == {CHAIR, MEMBER}
    assert not unmuted.touches(world.meeting)
    world.given((MEMBER, LeaveCall())).refused(MEMBER, ChangeCaller(hand=True), "not_in_call")
    assert listening(world.meeting) == {Party(person=CHAIR)}


def test_hands_keep_their_order_and_one_screen_is_shared() -> None:
    both = ChangeCaller(hand=True, sharing=True)
    world = call().given((MEMBER, both), (CHAIR, both))
    world.refused(MEMBER, ChangeCaller(hand=True), "nothing_changed")
    assert 0 < world.meeting.call.callers[MEMBER].hand < world.meeting.call.callers[CHAIR].hand
    assert passing(world, Track.SCREEN) == {CHAIR}
    assert shares_screen(world.meeting, HALL) == Party(person=CHAIR)


def test_joining_checks_a_member_in_without_a_lobby() -> None:
    meeting = call().given(("A11", JoinCall(attend=False))).meeting
    assert meeting.attendance["B1"].keys() == {CHAIR, MEMBER}
    assert meeting.attendance["B1"][MEMBER].kind == "online"
    assert not lobby_gates(meeting)


def test_recording_waits_for_the_chair() -> None:
    world = call().refused(CHAIR, RecordCall(on=False), "nothing_changed")
    assert recorded(world.meeting) is None
    world.given((CHAIR, RecordCall(on=True)), (CHAIR, ChangeCaller(camera=False)))
    assert recorded(world.meeting) == Recorded("B1", (Party(person=MEMBER),))
    assert reception.is_wanted_large(world.meeting, HALL, Party(person=MEMBER))


@pytest.mark.parametrize("stops", [True, False])
def test_a_closed_sitting_always_excludes_guests(stops: bool) -> None:
    world = call(closed_stops_remote=stops, closed_stops_invitees=False)
    world.given((CHAIR, ADMIT), (GUEST, JoinCall()))
    world.given((CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")))
    assert_guest_is_out(world)
    assert passing(world) == (set() if stops else {CHAIR, MEMBER})
    assert viewer(world, "call", MEMBER) is (ViewerKind.REMOTE if stops else ViewerKind.FLOOR)


def test_everything_ends_with_the_meeting() -> None:
    world = call().given((CHAIR, ADMIT), (GUEST, JoinCall()), (HUB_ACTOR, EndCall()))
    assert_guest_is_out(world)
    assert not gates(world.meeting)
    world.refused(HUB_ACTOR, AskToJoin(guest="late", name="An"), "no_call")
    assert viewer(Sitting85().refused(CHAIR, JoinCall(), "no_call"), "call", CHAIR) is None


def test_a_new_link_empties_a_full_waiting_list() -> None:
    world = call().given((CHAIR, ADMIT))
    world.refused(HUB_ACTOR, AskToJoin(guest="x", name="\u200b"), "name_needed")
    world.given(*((HUB_ACTOR, AskToJoin(guest=f"g{n}", name="An")) for n in range(MAX_WAITING)))
    late = AskToJoin(guest="late", name="An")
    world.refused(HUB_ACTOR, late, "too_many_guests").given((CHAIR, RenewGuestLink()))
    world.refused(HUB_ACTOR, late, "changed_meanwhile")
    world.refused(CHAIR, AnswerGuest(guest="g1", admit=True), "unknown_person")
    world.given((HUB_ACTOR, replace(late, link=world.meeting.call.link)))
    assert world.meeting.call.guests.keys() == {GUEST, "late"}


def test_a_full_call_is_heard_and_nobody_changes_slots() -> None:
    world = call().given(*((f"A{20 + n}", JoinCall()) for n in range(MAX_CALLERS - 2)))
    world.refused("A11", JoinCall(), "call_full").given((MEMBER, JoinCall()))
    screen = Screen("", MEMBER, "call", ViewerKind.FLOOR, HALL, None, 0)
    wanted = Subscription(Party(person=MEMBER), SlotCounts(0, 23, 16, 1), heard=True, tab="")
    state = ForwardingState(gates(world.meeting), tuple(listening(world.meeting)))
    before = assign_slots(world.meeting, screen, wanted, state).slots
    assert set(before.voices) == {party.key for party in state.sending} - {wanted.party.key}
    after = assign_slots(world.given((CHAIR, LeaveCall())).meeting, screen, wanted, state).slots
    assert after.voices == ("", *before.voices[1:])
    assert after.faces == (before.voices[16], *before.faces[1:])
