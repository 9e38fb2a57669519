"""Puts the Office's clerks on a session's list of people.

The desk, the console from which a sitting is run, is read-only for a clerk who is not listed.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from hub.auth import accounts
from hub.meeting.people import Person, Role
from hub.web.requests import PageRequest


def office_clerks(request: PageRequest) -> dict[str, Person]:
    """Return the people whose open account makes them a clerk in every session."""
    return {
        account.person: Person(id=account.person, name=account.name, roles=(Role.CLERK,))
        for account in accounts.list_accounts(request.site.auth)
        if Role.CLERK in account.standing and not account.closed
    }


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
