"""A suspended delegate keeps the mandate and the seat, but has none of a delegate's rights."""

from collections.abc import Iterator
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event
from hub.meeting.conditions import refuse_closed_session
from hub.meeting.people import Person, Role
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.sitting.membership import PersonChanged
from hub.meeting.sitting.rooms import PresidingHandedOver
from hub.meeting.speaking.floor import ending
from hub.meeting.speaking.microphones import MicrophoneClosed
from hub.meeting.state.meeting import Meeting, Room

# A suspension takes these away. A job in the Office is not a delegate's, and stays.
WITHHELD = frozenset(Role) - {Role.ADMINISTRATOR, Role.CLERK, Role.TECHNICIAN}


class RecordSuspensions(Command, frozen=True):
    """Make these the suspended delegates; a vote that is open keeps its roll and its base.

    Anybody else who was suspended is reinstated, unless they have `left` office.
    """

    allowed: ClassVar = frozenset({Role.HUB})
    people: tuple[str, ...]
    left: tuple[str, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        people = {key: self._changed(meeting, person) for key, person in meeting.people.items()}
        changes = [
            PersonChanged(person=person)
            for key, person in people.items()
            if person != meeting.people[key]
        ]
        if not changes:
            raise UserError("nothing_changed")
        after = replace(meeting, people=people)
        silenced = (event for room in after.rooms.values() for event in _silenced(after, room))
        return [*silenced, *changes, *_handover(after)]

    def _changed(self, meeting: Meeting, person: Person) -> Person:
        if person.id in self.people:
            is_delegate = person.mandate or meeting.questions_as_guest(person.id)
            return suspend(person) if is_delegate else person
        if person.suspended and person.id in self.left:
            return replace(person, suspended=None, seat=None)
        return reinstate(person)


def suspend(person: Person) -> Person:
    """Return a person whose roles as a delegate are set aside."""
    withheld = tuple(role for role in person.roles if role in WITHHELD)
    kept = tuple(role for role in person.roles if role not in WITHHELD)
    return replace(person, mandate=False, roles=kept, suspended=withheld or person.suspended)


def reinstate(person: Person) -> Person:
    """Return a person with the roles that they had before a suspension, if there is one."""
    if not person.suspended:
        return person
    roles = (*person.suspended, *person.roles)
    return replace(person, mandate=Role.DELEGATE in roles, roles=roles, suspended=None)


def _silenced(meeting: Meeting, room: Room) -> Iterator[Event]:
    """Take a room's floor and microphones from the suspended."""
    suspended = {key for key, person in meeting.people.items() if person.suspended}
    if room.speech and room.speech.person in suspended:
        yield ending(room.id, room.speech)
    for person in (*room.microphones.asking, *room.microphones.open):
        if person in suspended:
            yield MicrophoneClosed(room=room.id, person=person)


def _handover(meeting: Meeting) -> list[Event]:
    """Pass a suspended member's chair to another of the presidium, if possible one who is here.

    In a body without another head any member takes it, because the desk cannot appoint one.
    """
    chair = meeting.people.get(meeting.rooms[HALL].presiding or "")
    if not (chair and chair.suspended):
        return []
    others = [it for it in meeting.people.values() if Role.PRESIDIUM in meeting.roles_of(it.id)]
    if meeting.host and not others:
        others = [it for it in meeting.people.values() if it.mandate]
    if not others:
        return []
    present = present_delegates(meeting)
    successor = min(others, key=lambda it: it.id not in present)
    handover = PresidingHandedOver(to=successor.id)
    if Role.PRESIDIUM in successor.roles:
        return [handover]
    seated = replace(successor, roles=(*successor.roles, Role.PRESIDIUM))
    return [PersonChanged(person=seated), handover]


COMMANDS = (RecordSuspensions,)
EVENTS = ()
