"""Who follows a sitting in sound and picture without sending: observers, and guests in a room."""

from hub.meeting.people import Role
from hub.meeting.sitting.roll import is_remote, party_of
from hub.meeting.state.meeting import Meeting

GUESTS = frozenset({Role.INVITEE, Role.BEHALF})
TAKING_PART = frozenset({Role.DELEGATE, Role.PRESIDIUM, Role.ROOM_OPERATOR})


def watches(meeting: Meeting, person: str) -> bool:
    """Say whether somebody only receives.

    A guest who is alone with a device afar may be given the floor, and enters like a delegate.
    """
    known = meeting.people.get(person)
    if known is None or meeting.online or not TAKING_PART.isdisjoint(known.roles):
        return False
    if GUESTS.isdisjoint(known.roles):
        return Role.OBSERVER in known.roles
    return not is_remote(meeting, person) or bool(party_of(meeting, person).room)
