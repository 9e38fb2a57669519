"""Find whose roles a command has changed, for the audit log."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from hub.meeting.base import Cause, Causes
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import SIGNERS
from hub.meeting.state.meeting import Meeting

# A new meeting lists hundreds of these, and its journal keeps that list.
_ATTENDING = frozenset({Role.DELEGATE, Role.BEHALF, Role.INVITEE, Role.OBSERVER})


class RoleChange(NamedTuple):
    """A person's roles in all rooms of a meeting, before and after a command."""

    person: str
    before: frozenset[Role]
    after: frozenset[Role]


def role_changes(before: Meeting, after: Meeting) -> Iterator[RoleChange]:
    """Yield the changes between two states. Of a new meeting's list, only its leaders and staff."""
    people = {person for _, _, person in _leaders(before) ^ _leaders(after)}
    if before.people is not after.people:
        keys = before.people.keys() | after.people.keys()
        people |= {key for key in keys if before.people.get(key) is not after.people.get(key)}
    for person in sorted(people):
        old, new = _roles(before, person), _roles(after, person)
        if old != new and (before.people or new - _ATTENDING):
            yield RoleChange(person, old, new)


def cause_of(change: RoleChange, together: Iterable[RoleChange], causes: Causes) -> Cause | None:
    """Return the latest cause of a change, among those that one command has made `together`.

    A chair or a secretary may only be taking the place of somebody who has left.
    """
    changed = change.before ^ change.after
    keys = {(change.person, role) for role in changed}
    if changed <= SIGNERS:
        passed = changed & {Role.PRESIDING, Role.SECRETARY}
        for other in together:
            if passed & (other.before ^ other.after):
                keys |= {(other.person, role) for role in other.before ^ other.after}
    found = (causes[key] for key in sorted(keys) if key in causes)
    return max(found, key=lambda cause: cause.at, default=None)


def _leaders(meeting: Meeting) -> set[tuple[str, Role, str]]:
    return {
        (room.id, role, person)
        for room in meeting.rooms.values()
        for role, person in ((Role.PRESIDING, room.presiding), (Role.SECRETARY, room.secretary))
        if person
    }


def _roles(meeting: Meeting, person: str) -> frozenset[Role]:
    return frozenset(role for room in meeting.rooms for role in meeting.roles_of(person, room))
