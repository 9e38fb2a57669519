"""Who takes part from afar: whoever joins waits in the lobby until the secretary lets them in.

Whether it is them is seen by somebody who knows them. Whom the secretary has let in stays so for
the sitting, whatever becomes of their connection.
"""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session, require_text
from hub.meeting.people import Party, Role
from hub.meeting.sitting.attendance import REMOTE, ROLL, sitting_at_hand
from hub.meeting.sitting.closed import shut_out
from hub.meeting.sitting.roll import is_remote, party_of, whereabouts
from hub.meeting.state.meeting import Meeting

ADMITTING = ROLL | {Role.PRESIDING}
MOST_AT_ONCE = 200


def is_admitted(meeting: Meeting, party: Party) -> bool:
    """Say whether somebody may be seen and heard at all: those in the hall, and who was let in."""
    if not meeting.settings.remote_lobby or not is_afar(meeting, party):
        return True
    return party in _let_in(meeting, sitting_at_hand(meeting) or "")


def is_afar(meeting: Meeting, party: Party) -> bool:
    """Say whether a person or a room takes part over the network, other than in a call."""
    if meeting.online:
        return False
    if party.person:
        return party.person in meeting.people and is_remote(meeting, party.person)
    return party.room in meeting.rooms and meeting.rooms[party.room].kind == REMOTE


def own_admission(meeting: Meeting, person: str) -> bool | None:
    """Say whether somebody was let in; None for who sends nothing: in the hall, or in a room."""
    party = _sending(meeting, person)
    return None if party is None else is_admitted(meeting, party)


def own_sent_out(meeting: Meeting, person: str) -> str | None:
    """Return why somebody was sent out of this sitting, until they are let in again."""
    party = _sending(meeting, person)
    if party is None or is_admitted(meeting, party):
        return None
    return meeting.sent_out.get(sitting_at_hand(meeting) or "", {}).get(party.key)


def _sending(meeting: Meeting, person: str) -> Party | None:
    """Return for whom somebody's device sends from afar; an operator's does for the room."""
    operates = Role.ROOM_OPERATOR in meeting.people[person].roles
    party = Party(room=whereabouts(meeting, person)) if operates else party_of(meeting, person)
    return party if is_afar(meeting, party) and (operates or not party.room) else None


class Admit(Command, frozen=True):
    """Let people and remote rooms in who wait in the lobby."""

    allowed: ClassVar = ADMITTING
    people: tuple[str, ...] = ()
    places: tuple[str, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        sitting = _sitting(meeting)
        parties = _parties(meeting, self.people, self.places)
        if all(party in _let_in(meeting, sitting) for party in parties):
            raise UserError("nothing_changed")
        return [Admitted(sitting=sitting, people=self.people, places=self.places)]


class SendOut(Command, frozen=True):
    """Send somebody back to the lobby, with the reason: they are neither seen nor heard."""

    allowed: ClassVar = ADMITTING
    reason: str
    people: tuple[str, ...] = ()
    places: tuple[str, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        sitting = _sitting(meeting)
        parties = _parties(meeting, self.people, self.places)
        if not any(party in _let_in(meeting, sitting) for party in parties):
            raise UserError("not_admitted")
        reason = require_text(self.reason, "reason_needed")
        return [SentOut(sitting=sitting, people=self.people, places=self.places, reason=reason)]


class _Admission(Event, frozen=True, kw_only=True):
    """Something that concerns people and remote rooms in the lobby of a sitting."""

    sitting: str
    people: tuple[str, ...] = ()
    places: tuple[str, ...] = ()

    def touches(self, meeting: Meeting) -> Iterable[str]:
        there = (who for who in meeting.people if whereabouts(meeting, who) in self.places)
        return (*self.people, *there)


class Admitted(_Admission, frozen=True, kw_only=True):
    """They take part from now on."""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        parties = frozenset(_all(self.people, self.places))
        return _with(meeting, self.sitting, _let_in(meeting, self.sitting) | parties)


class SentOut(_Admission, frozen=True, kw_only=True):
    """They wait in the lobby again."""

    reason: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        parties = frozenset(_all(self.people, self.places))
        message = "" if shut_out(meeting) else self.reason  # words of a closed time stay in it
        reasons = meeting.sent_out.get(self.sitting, {}) | {party.key: message for party in parties}
        meeting = replace(meeting, sent_out={**meeting.sent_out, self.sitting: reasons})
        return _with(meeting, self.sitting, _let_in(meeting, self.sitting) - parties)


def _let_in(meeting: Meeting, sitting: str) -> frozenset[Party]:
    return meeting.admitted.get(sitting, frozenset())


def _with(meeting: Meeting, sitting: str, parties: frozenset[Party]) -> Meeting:
    return replace(meeting, admitted={**meeting.admitted, sitting: parties})


def _sitting(meeting: Meeting) -> str:
    refuse_closed_session(meeting)
    sitting = sitting_at_hand(meeting)
    if sitting is None:
        raise UserError("unknown_sitting")
    return sitting


def _parties(
    meeting: Meeting, people: tuple[str, ...], places: tuple[str, ...]
) -> tuple[Party, ...]:
    """Return whom a command names, or raise UserError for who is no participant from afar."""
    if not 1 <= len(people) + len(places) <= MOST_AT_ONCE:
        raise UserError("people_needed")
    if any(person not in meeting.people for person in people):
        raise UserError("unknown_person")
    if any(place not in meeting.rooms for place in places):
        raise UserError("unknown_room")
    parties = tuple(_all(people, places))
    if not all(is_afar(meeting, party) for party in parties):
        raise UserError("not_afar")
    if any(party_of(meeting, person) != Party(person=person) for person in people):
        raise UserError("sits_in_remote_room")
    return parties


def _all(people: Iterable[str], places: Iterable[str]) -> Iterable[Party]:
    yield from (Party(person=person) for person in people)
    yield from (Party(room=place) for place in places)


COMMANDS = (Admit, SendOut)
EVENTS = (Admitted, SentOut)
