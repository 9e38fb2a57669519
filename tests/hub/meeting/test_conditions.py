"""What must hold before somebody may act."""

import pytest

from hub.errors import UserError
from hub.meeting.conditions import (
    business_room,
    check_agenda_change,
    refuse_closed_session,
    refuse_joined_room,
    refuse_open_vote,
    refuse_outside_hall,
    refuse_undeclared_vote,
    require_open_sitting,
    require_sitting,
    require_text,
)
from hub.meeting.kinds import VoteStage
from hub.meeting.sitting.sittings import CloseSession, CloseSitting, SuspendSitting
from tests.hub.meeting.pieces import opened, put_vote
from tests.hub.meeting.sentences import CHAIR, Sitting85


def test_a_text_is_there_and_not_too_long() -> None:
    assert require_text(" có ", "text_needed") == "có"
    with pytest.raises(UserError, match="text_too_long") as refusal:
        require_text("xx", "text_needed", most=1)
    assert refusal.value.values == {"most": 1}


def test_before_the_session_a_reason_may_be_left_out() -> None:
    assert check_agenda_change(Sitting85().meeting, " vì ") == "vì"


def test_a_remote_room_takes_part_in_the_business_of_the_hall() -> None:
    meeting = Sitting85().meeting
    assert (business_room(meeting, "remote1"), business_room(meeting, "hall")) == ("hall", "hall")


def test_a_sitting_that_is_over_is_not_open() -> None:
    world = opened().given((CHAIR, CloseSitting(sitting="B1")))
    with pytest.raises(UserError, match="no_sitting_open"):
        require_open_sitting(world.meeting)


def test_a_suspended_sitting_is_not_open_either() -> None:
    world = opened()
    assert require_open_sitting(world.meeting).id == "B1"
    world.given((CHAIR, SuspendSitting(sitting="B1")))
    with pytest.raises(UserError, match="sitting_suspended"):
        require_open_sitting(world.meeting)


def test_a_sitting_is_one_of_this_session() -> None:
    assert require_sitting(Sitting85().meeting, "B2").id == "B2"
    with pytest.raises(UserError, match="unknown_sitting"):
        require_sitting(Sitting85().meeting, "B9")


def test_an_adopted_programme_is_altered_with_a_reason() -> None:
    assert check_agenda_change(opened().meeting, " vì ") == "vì"
    with pytest.raises(UserError, match="reason_needed"):
        check_agenda_change(opened().meeting, " ")


def test_ballots_are_taken_in_one_room_or_in_any() -> None:
    voting = put_vote(opened(), VoteStage.OPEN).meeting
    refuse_open_vote(voting, "remote1")
    for room in ("hall", None):
        with pytest.raises(UserError, match="vote_open"):
            refuse_open_vote(voting, room)
    refuse_undeclared_vote(voting)
    with pytest.raises(UserError, match="vote_not_declared"):
        refuse_undeclared_vote(put_vote(opened(), VoteStage.CLOSED).meeting)


def test_a_closed_session_stands() -> None:
    world = opened().given((CHAIR, CloseSitting(sitting="B1")))
    refuse_closed_session(world.meeting)
    world.given((CHAIR, CloseSession()))
    with pytest.raises(UserError, match="session_closed"):
        refuse_closed_session(world.meeting)


def test_what_concerns_the_session_is_asked_in_the_hall() -> None:
    meeting = Sitting85().meeting
    refuse_outside_hall("hall")
    refuse_joined_room(meeting, "hall")
    with pytest.raises(UserError, match="only_in_hall"):
        refuse_outside_hall("remote1")
    with pytest.raises(UserError, match="room_joins_another"):
        refuse_joined_room(meeting, "remote1")
