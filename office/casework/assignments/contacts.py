"""Finds the people and the e-mail address through which a body is reached."""

from collections.abc import Mapping
from datetime import date
from typing import Any, Protocol

from sqlalchemy import Connection, literal, select

from hub.clock import localtime
from office.council.units.addresses import address_of
from office.kit.database.records import Record
from office.kit.rights.ability import Action, Obstacle, get_obstacle
from office.kit.rights.actors import deputy_in_force, people_in_units, post_is_staffed
from office.kit.rights.departures import has_left, office_staff
from office.kit.rights.tables import deputy, post, unit


class Lead(Protocol):
    """The unit that leads an item, and the account that is named for it, if any."""

    @property
    def unit(self) -> int | None: ...

    @property
    def person(self) -> str: ...


class NamedLead(Record, frozen=True):
    unit: int | None
    person: str


class _OfUnit(Protocol):
    @property
    def unit(self) -> int | None: ...


def people_of_lead(connection: Connection, item: Lead, now: int) -> list[str]:
    """Return the item's named `person` with their deputies, or else everybody in its `unit`."""
    members = people_in_units(connection, unit.c.id == item.unit, now)
    if not item.person:
        return members
    return with_deputies(connection, item.person, now, item.unit) or members


def people_of_lead_row(connection: Connection, row: Mapping[Any, Any], now: int) -> list[str]:
    """Call `people_of_lead` for a raw row. This is the default of `Reminders.recipients`."""
    return people_of_lead(connection, NamedLead.from_mapping(row), now)


def people_of_assigner(connection: Connection, item: Mapping[Any, Any], now: int) -> list[str]:
    """Return the item's `assigner` with their deputies, or the Office if the assigner has left.

    This is the default of `Reminders.assigners`, and so takes a raw row.
    """
    if not item["assigner"]:
        return []
    left = has_left(literal(item["assigner"]), item["told_on"], localtime(now).date())
    if connection.scalar(select(left)):
        return office_staff(connection, None, now)
    return with_deputies(connection, item["assigner"], now)


def is_reachable(connection: Connection, body: str, lead: Lead, now: int) -> bool:
    """Return whether a new item would reach anybody, in an account or at the body's address."""
    return bool(people_of_lead(connection, lead, now) or address_of(connection, body))


def with_deputies(
    connection: Connection, person: str, now: int, unit_id: int | None = None
) -> list[str]:
    """Return a person and their deputies, leaving out those who cannot be notified today.

    With `unit_id`, the person must be able to act in that unit.
    """
    today = localtime(now).date()
    obstacle = get_obstacle(connection, Action.BE_NOTIFIED, person, today, unit_id)
    if obstacle not in (None, Obstacle.CLOSED):  # a post that has ended or rests has no deputy
        return []
    query = select(deputy.c.person).join_from(deputy, post).distinct()
    deputies = list(
        connection.scalars(query.where(post.c.person == person, deputy_in_force(today)))
    )
    return deputies if obstacle else [person, *deputies]


def heads_of(connection: Connection, item: _OfUnit, today: date) -> list[str]:
    query = select(post.c.person).join_from(post, unit).order_by(post.c.id)
    query = query.where(post.c.unit == item.unit, post.c.rank == "head", post_is_staffed(today))
    return list(connection.scalars(query))
