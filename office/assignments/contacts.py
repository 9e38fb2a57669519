"""Finds the people and the e-mail address through which a body is reached."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sqlalchemy import Connection, literal, select

from hub.clock import localtime
from office.kit.rights.actors import deputy_in_force, people_in_units, post_is_staffed
from office.kit.rights.closed_accounts import account_is_open
from office.kit.rights.departures import has_left, office_staff
from office.kit.rights.tables import deputy, post, unit
from office.units.addresses import address_of


def people_of_lead(connection: Connection, item: Mapping[Any, Any], now: int) -> list[str]:
    """Return the item's named `person` with their deputies, or else everybody in its `unit`."""
    members = people_in_units(connection, unit.c.id == item["unit"], now)
    ended = select(post.c.id).filter_by(person=item["person"], unit=item["unit"])
    if not item["person"] or (item["person"] not in members and connection.scalar(ended.limit(1))):
        return members  # nobody is named, or that person has left the unit
    return with_deputies(connection, item["person"], now) or members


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


def with_deputies(connection: Connection, person: str, now: int) -> list[str]:
    """Return those of a person and their deputies whose accounts are open."""
    query = select(deputy.c.person).join_from(deputy, post).distinct()
    query = query.where(post.c.person == person, deputy_in_force(localtime(now).date()))
    deputies = list(connection.scalars(query.where(account_is_open(deputy.c.person))))
    is_open = connection.scalar(select(account_is_open(literal(person))))
    return [person, *deputies] if is_open else deputies


def heads_of(connection: Connection, item: Mapping[Any, Any], today: date) -> list[str]:
    query = select(post.c.person).join_from(post, unit).order_by(post.c.id)
    query = query.where(post.c.unit == item["unit"], post.c.rank == "head", post_is_staffed(today))
    return list(connection.scalars(query))
