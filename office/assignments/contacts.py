"""Finds the people and the e-mail address through which a body is reached."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sqlalchemy import Connection, literal, select

from hub.clock import localtime
from office.kit.rights.ability import Action, Obstacle, get_obstacle
from office.kit.rights.actors import deputy_in_force, people_in_units, post_is_staffed
from office.kit.rights.departures import has_left, office_staff
from office.kit.rights.tables import deputy, post, unit
from office.units.addresses import address_of


def people_of_lead(connection: Connection, item: Mapping[Any, Any], now: int) -> list[str]:
    """Return the item's named `person` with their deputies, or else everybody in its `unit`."""
    members = people_in_units(connection, unit.c.id == item["unit"], now)
    if not item["person"]:
        return members
    return with_deputies(connection, item["person"], now, item["unit"]) or members


def people_of_assigner(connection: Connection, item: Mapping[Any, Any], now: int) -> list[str]:
    """Return the item's `assigner` with their deputies, or the Office if the assigner has left."""
    if not item["assigner"]:
        return []
    left = has_left(literal(item["assigner"]), item["told_on"], localtime(now).date())
    if connection.scalar(select(left)):
        return office_staff(connection, None, now)
    return with_deputies(connection, item["assigner"], now)


def is_reachable(connection: Connection, item: Mapping[Any, Any], now: int) -> bool:
    """Return whether anybody would be told of a new item."""
    return bool(people_of_lead(connection, item, now) or address_of(connection, item["body"]))


def with_deputies(
    connection: Connection, person: str, now: int, unit_id: int | None = None
) -> list[str]:
    """Return those of a person and their deputies who can act today, if given for a unit."""
    today = localtime(now).date()
    obstacle = get_obstacle(connection, Action.BE_NOTIFIED, person, today, unit_id)
    if obstacle not in (None, Obstacle.CLOSED):  # a post that has ended or rests has no deputy
        return []
    query = select(deputy.c.person).join_from(deputy, post).distinct()
    deputies = list(
        connection.scalars(query.where(post.c.person == person, deputy_in_force(today)))
    )
    return deputies if obstacle else [person, *deputies]


def heads_of(connection: Connection, item: Mapping[Any, Any], today: date) -> list[str]:
    query = select(post.c.person).join_from(post, unit).order_by(post.c.id)
    query = query.where(post.c.unit == item["unit"], post.c.rank == "head", post_is_staffed(today))
    return list(connection.scalars(query))
