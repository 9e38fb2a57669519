"""Loads the records of two people who were mistaken for one and have been parted."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select

from office.council.roster.tables import partings


class Parting(NamedTuple):
    """From `day` on, the id `earlier` was used by the person who now has the id `later`."""

    id: int
    earlier: str
    later: str
    day: date
    at: int
    change: int
    needs_review: bool
    rejoined: bool


def list_partings(connection: Connection, *people: str) -> list[Parting]:
    """Return the partings of some people, or else of everybody, the oldest first."""
    query = select(partings).order_by(partings.c.id)
    if people:
        query = query.where(partings.c.earlier.in_(people) | partings.c.later.in_(people))
    return [Parting(*row) for row in connection.execute(query)]
