"""Puts the Office's clerks on a session's list of people.

The desk, the console from which a sitting is run, is read-only for a clerk who is not listed.
"""

from collections.abc import Iterable, Mapping
from functools import reduce

from msgspec.structs import replace

from hub.auth import accounts
from hub.meeting.people import Person, Role
from hub.meeting.sitting.lapses import JOBS, NO_ROLES
from hub.meeting.sitting.membership import STAFF
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest


def office_clerks(request: PageRequest) -> dict[str, Person]:
    return {
        account.person: Person(id=account.person, name=account.name, roles=(Role.CLERK,))
        for account in accounts.list_accounts(request.site.auth)
        if Role.CLERK in account.standing and not account.closed
    }


def without_ended_staff(request: PageRequest, number: int, meeting: Meeting) -> Meeting:
    """Return a session without the staff roles that have ended, and those who had no other."""
    schedule, duties = request.site.sessions.schedule(), accounts.list_duties(request.site.auth)
    ended = {
        key: staff & schedule.unfounded(key, number, duties.get(key, NO_ROLES))
        for key, person in meeting.people.items()
        if (staff := STAFF.intersection(person.roles))
    }
    return _without_roles(meeting, ended)


def with_lasting_staff(request: PageRequest, number: int, meeting: Meeting) -> Meeting:
    """Return a session without the staff roles that have ended or were given for it alone.

    A new list is copied from this, or it would give those roles anew. The user keeps theirs, to
    prepare the new session.
    """
    meeting = without_ended_staff(request, number, meeting)
    outline = request.site.sessions.schedule().outlines.get(number)
    given_at = outline.origins.given_at if outline else {}
    duties = accounts.list_duties(request.site.auth)
    # A session needs a secretary, so a stand-in is kept where there is no regular one.
    has_regular = any(
        person.mandate or Role.SECRETARY in duties.get(key, NO_ROLES)
        for key, person in meeting.people.items()
        if Role.SECRETARY in person.roles
    )
    given = {}
    for key, person in meeting.people.items():
        if key in given_at and key != request.session.person:
            passing = STAFF if has_regular and not person.mandate else JOBS
            given[key] = passing.intersection(given_at[key]) - duties.get(key, NO_ROLES)
    return _without_roles(meeting, given)


def _without_roles(meeting: Meeting, taken: Mapping[str, frozenset[Role]]) -> Meeting:
    people = dict(meeting.people)
    for key, roles in taken.items():
        people[key] = reduce(without_role, roles, people[key])
        if roles and not (people[key].roles or people[key].suspended):
            del people[key]
    return replace(meeting, people=people)


def with_role(person: Person, role: Role) -> Person:
    return person if role in person.roles else replace(person, roles=(*person.roles, role))


def without_role(person: Person, role: Role) -> Person:
    return replace(person, roles=tuple(held for held in person.roles if held is not role))


def with_clerks(people: Iterable[Person], clerks: Iterable[Person]) -> tuple[Person, ...]:
    listed = {person.id: person for person in people}
    for clerk in clerks:
        listed[clerk.id] = with_role(listed.get(clerk.id, clerk), Role.CLERK)
    return tuple(listed.values())
