"""Hands raised in a remote room are counted there: its operator reports them, the hub adds up."""

from collections.abc import Iterable
from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import business_room
from hub.meeting.kinds import Form
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import REMOTE
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Counted
from hub.meeting.votes.hands import vote_to_count
from hub.meeting.votes.remote_hands import (
    added_anew,
    counted_at,
    hands_shape,
    is_settled,
    on_device,
)
from hub.meeting.votes.vote_shapes import RoomHandsShape
from hub.meeting.votes.vote_views import vote_before
from hub.meeting.votes.votes import with_vote


class ReportHands(Command, frozen=True):
    """Report how many raised their hands for each choice in the remote room one looks after.

    Said again it takes the place of what was said before, until the desk's count is confirmed.
    """

    allowed: ClassVar = frozenset({Role.ROOM_OPERATOR})
    vote: str
    in_favour: int
    against: int
    abstain: int

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        place = _looked_after(meeting, context.actor)
        vote = vote_to_count(meeting, self.vote, business_room(meeting, place), Form.HANDS)
        counts = (self.in_favour, self.against, self.abstain)
        present = len(counted_at(vote, place))
        if min(counts) < 0 or sum(counts) > present:
            raise UserError("more_than_present", counted=sum(counts), present=present)
        counted = Counted(in_favour=self.in_favour, against=self.against, abstain=self.abstain)
        if vote.hands.get(place) == counted:
            raise UserError("nothing_changed")
        return [HandsReported(vote=vote.id, place=place, counted=counted)]


class HandsReported(Event, frozen=True):
    """A remote room has counted its hands; nothing is decided by it alone."""

    vote: str
    place: str
    counted: Counted

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        hands = {**meeting.votes[self.vote].hands, self.place: self.counted}
        return added_anew(with_vote(meeting, self.vote, hands=hands), self.vote, stamp)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return (key for key, person in meeting.people.items() if person.room == self.place)


def own_hands_due(meeting: Meeting, person: str) -> int | None:
    """Return how many hands somebody who looks after a remote room has to count, if any."""
    known = meeting.people[person]
    vote = vote_before(meeting, person) if Role.ROOM_OPERATOR in known.roles else None
    return (len(counted_at(vote, known.room)) or None) if vote else None


def own_hands_settled(meeting: Meeting, person: str) -> bool | None:
    """Say whether somebody would press or report hands, but the desk has entered them already."""
    vote = vote_before(meeting, person)
    if vote is None or vote.tally is not None or not is_settled(vote):
        return None
    return on_device(vote, person) or own_hands_due(meeting, person) is not None or None


def own_hands(meeting: Meeting, person: str) -> RoomHandsShape | None:
    """Return what somebody who looks after a remote room has reported in the vote before them."""
    known, vote = meeting.people[person], vote_before(meeting, person)
    if Role.ROOM_OPERATOR not in known.roles or vote is None or known.room not in vote.hands:
        return None
    return hands_shape(vote.id, vote.hands[known.room])


def _looked_after(meeting: Meeting, person: str) -> str:
    known = meeting.people.get(person)
    if known is None or meeting.rooms[known.room].kind != REMOTE:
        raise UserError("not_allowed")
    return known.room


COMMANDS = (ReportHands,)
EVENTS = (HandsReported,)
