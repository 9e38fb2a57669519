"""Puts the Office's clerks on a session's list of people.

The desk, the console from which a sitting is run, is read-only for a clerk who is not listed.
"""

from collections.abc import Iterable
from functools import reduce

from msgspec.structs import replace

from hub.auth import accounts
from hub.meeting.people import Person, Role
from hub.meeting.sitting.lapses import NO_ROLES
from hub.meeting.sitting.membership import STAFF
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest


def office_clerks(request: PageRequest) -> dict[str, Person]:
    """Return the people whose open account makes them a clerk in every session."""
    return {
        account.person: Person(id=account.person, name=account.name, roles=(Role.CLERK,))
        for account in accounts.list_accounts(request.site.auth)
        if Role.CLERK in account.standing and not account.closed
    }


def without_ended_staff(request: PageRequest, number: int, meeting: Meeting) -> Meeting:
    """Return a session without the staff roles that have ended, and those who had no other.

    A new list is copied from this, or it would give those roles anew.
    """
    schedule, duties = request.site.sessions.schedule(), accounts.list_duties(request.site.auth)
    people = dict(meeting.people)
    for key, person in meeting.people.items():
        staff = STAFF.intersection(person.roles)
        ended = staff and staff & schedule.unfounded(key, number, duties.get(key, NO_ROLES))
        people[key] = reduce(without_role, ended, person)
        if ended and not (people[key].roles or person.suspended):
            del people[key]
    return replace(meeting, people=people)


def with_role(person: Person, role: Role) -> Person:
    return person if role in person.roles else replace(person, roles=(*person.roles, role))


def without_role(person: Person, role: Role) -> Person:
    return replace(person, roles=tuple(held for held in person.roles if held is not role))


def with_clerks(people: Iterable[Person], clerks: Iterable[Person]) -> tuple[Person, ...]:
    """Return the people with each clerk added to the list, or given the clerk's role."""
    listed = {person.id: person for person in people}
    for clerk in clerks:
        listed[clerk.id] = with_role(listed.get(clerk.id, clerk), Role.CLERK)
    return tuple(listed.values())
