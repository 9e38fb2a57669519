"""A remote room's operator enters who raises a hand there to speak, and who lowers it again."""

from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event
from hub.meeting.conditions import business_room
from hub.meeting.kinds import RequestKind
from hub.meeting.people import Party, Role
from hub.meeting.sitting.roll import party_of, whereabouts
from hub.meeting.speaking.speakers import RequestWithdrawn, own_open_request, request_floor
from hub.meeting.state.meeting import Meeting


def _shared_room(meeting: Meeting, operator: str, person: str) -> str:
    """Return the operator's remote room, or raise UserError unless the person sits in it."""
    if person not in meeting.people or operator not in meeting.people:
        raise UserError("unknown_person")
    room = whereabouts(meeting, operator)
    if party_of(meeting, person) != Party(room=room):
        raise UserError("person_of_other_room")
    return room


class AskInRoom(Command, frozen=True):
    """Ask for a turn in the discussion for somebody in one's remote room, by the usual rules."""

    allowed: ClassVar = frozenset({Role.ROOM_OPERATOR})
    person: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        room = business_room(meeting, _shared_room(meeting, context.actor, self.person))
        return request_floor(meeting, room, self.person, RequestKind.DISCUSSION)


class WithdrawInRoom(Command, frozen=True):
    """Take back the waiting request of somebody in one's remote room."""

    allowed: ClassVar = frozenset({Role.ROOM_OPERATOR})
    person: str
    request: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _shared_room(meeting, context.actor, self.person)
        request = own_open_request(meeting, self.person, self.request)
        return [RequestWithdrawn(room=request.room, request=request.id)]


COMMANDS = (AskInRoom, WithdrawInRoom)
EVENTS = ()
