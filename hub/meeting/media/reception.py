"""As whom somebody sends sound and picture, and what a screen is to show and let hear."""

from hub.errors import UserError
from hub.meeting.conditions import business_room
from hub.meeting.media.admission import is_afar
from hub.meeting.media.call_access import active_callers, filmed
from hub.meeting.media.gates import audible
from hub.meeting.media.stage import on_stage, seen_through
from hub.meeting.media.watchers import watches
from hub.meeting.people import Party, Role
from hub.meeting.sitting.roll import is_remote, party_of, whereabouts
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind

PLACES = frozenset({Role.ROOM_OPERATOR, Role.TECHNICIAN})
COMING = frozenset({Role.DELEGATE, Role.PRESIDIUM, Role.INVITEE, Role.BEHALF})


def sender(
    meeting: Meeting, person: str, roles: frozenset[Role], room: str, *, place: bool
) -> Party:
    """Return as whom somebody sends; raise UserError for who is in the hall or sends for nobody.

    For a `place` its devices send: a remote room's by its operator, the hall's by a technician.
    """
    if meeting.online:
        return _caller(meeting, person)
    if place:
        if not roles & PLACES or room not in meeting.rooms:
            raise UserError("not_allowed")
        return Party(room=_own_room(meeting, person) if Role.ROOM_OPERATOR in roles else room)
    if person not in meeting.people or not roles & COMING:
        raise UserError("not_allowed")
    party = party_of(meeting, person)
    if party.room:
        raise UserError("sits_in_remote_room")
    if not is_afar(meeting, party):
        raise UserError("not_afar")
    return party


def receiver(meeting: Meeting, person: str, viewer: ViewerKind, room: str) -> Party:
    """Return as whom a screen receives: who sits before it, or the room it shows and lets hear.

    A remote room's operator plays what comes to the room, so what the room sends never comes back.
    """
    if meeting.online:
        return _caller(meeting, person)
    if viewer is ViewerKind.HALL or person not in meeting.people:
        return Party(room=room)
    if Role.ROOM_OPERATOR in meeting.people[person].roles and is_remote(meeting, person):
        return Party(room=whereabouts(meeting, person))
    return Party(person=person)


def hears(meeting: Meeting, party: Party) -> bool:
    """Say whether voices are offered: to rooms, and to whoever is alone with a device afar.

    In the hall, and in a remote room with loudspeakers of its own, people hear with their ears.
    Whoever watches may be anywhere: their screen asks for sound and picture when they press.
    """
    if meeting.online or party.room or watches(meeting, party.person):
        return True
    return is_afar(meeting, party) and party_of(meeting, party.person) == party


def staged(meeting: Meeting, room: str, receiving: Party) -> tuple[Party, ...]:
    """Return who stands before a screen: nobody sees themselves come back over the network.

    Those afar see who stands in the hall through the hall's camera; in the hall one looks there.
    Whoever speaks from a device of their own sees the hall that they speak to.
    """
    shown = on_stage(meeting, room)
    if is_afar(meeting, receiving) or watches(meeting, receiving.person):
        shown = tuple(dict.fromkeys(seen_through(meeting, room, party) for party in shown))
        if shown == (receiving,) and receiving.person:
            return (Party(room=business_room(meeting, room)),)
    return tuple(party for party in shown if party != receiving)


def is_wanted_large(meeting: Meeting, room: str, sending: Party) -> bool:
    """Say whether the large picture somebody sends is shown: it costs a device most of its line."""
    if meeting.online:
        return meeting.settings.record_sittings and sending.person == filmed(meeting)
    stage = on_stage(meeting, room)
    seen = [seen_through(meeting, room, party) for party in stage]
    return sending in seen or any(sending in staged(meeting, room, party) for party in seen)


def voices(meeting: Meeting, room: str, receiving: Party) -> tuple[Party, ...]:
    """Return whose voice a screen of a room is to let hear, in a steady order, its own left out."""
    into = business_room(meeting, room)
    heard = {gate.party for gate in audible(meeting) if gate.room == into}
    return tuple(sorted(heard - {receiving}, key=lambda party: party.key))


def _caller(meeting: Meeting, person: str) -> Party:
    if person not in active_callers(meeting):
        raise UserError("not_in_call")
    return Party(person=person)


def _own_room(meeting: Meeting, person: str) -> str:
    known = meeting.people.get(person)
    if known is None:
        raise UserError("not_allowed")
    return whereabouts(meeting, person)
