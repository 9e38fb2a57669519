"""An operator enters the raised hands of their own room, and of no other."""

import pytest

from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.speaking.registration import CloseRegistration
from hub.meeting.speaking.room_requests import AskInRoom, WithdrawInRoom
from hub.meeting.speaking.speakers import AskToSpeak
from tests.hub.meeting.discussions import discussion
from tests.hub.meeting.sentences import CHAIR

COMES = "A82", CheckIn(sitting="B1")


def test_a_raised_hand_joins_the_halls_queue_and_leaves_it() -> None:
    sitting = discussion().given(COMES, ("R1", AskInRoom(person="A82")))
    [request] = sitting.meeting.rooms["hall"].queue
    assert sitting.meeting.requests[request].person == "A82"
    sitting.given(("R1", WithdrawInRoom(person="A82", request=request)))
    assert not sitting.meeting.rooms["hall"].queue


@pytest.mark.parametrize(
    ("person", "reason"),
    [("A5", "person_of_other_room"), ("X", "unknown_person"), ("A82", "registration_closed")],
)
def test_it_needs_somebody_of_the_room_and_an_open_list(person: str, reason: str) -> None:
    sitting = discussion().given(COMES, (CHAIR, CloseRegistration()))
    sitting.refused("R1", AskInRoom(person=person), reason)


@pytest.mark.parametrize(
    ("person", "reason"), [("A5", "person_of_other_room"), ("A82", "not_your_request")]
)
def test_a_request_from_the_hall_is_not_withdrawn(person: str, reason: str) -> None:
    sitting = discussion().given(("A5", AskToSpeak()))
    [request] = sitting.meeting.rooms["hall"].queue
    sitting.refused("R1", WithdrawInRoom(person=person, request=request), reason)
