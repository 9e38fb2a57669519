"""Turns the names of a place, a body and a field into a petition's columns."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.rights.tables import unit
from office.kit.tables.words import plain
from office.petitions.usual_fields import subjects
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection

Columns = dict[str, Any]


class Directory:
    """Read once for many petitions. A name that nobody knows is kept as it was written."""

    def __init__(self, connection: Connection) -> None:
        self.places = gazetteer(connection)
        # Of two units with one name, the one that still exists comes last and wins.
        units = connection.execute(select(unit).order_by(unit.c.last_day.nulls_last())).all()
        self.units = {one.id: one for one in units}
        self._bodies = {_key(one.name): one for one in units}
        self.fields = {plain(one.name): one for one in subjects(connection)}

    def place(self, typed: str, day: date, district: str = "") -> Columns:
        found = self.places.find(typed, day, district)
        place = found.title if found else typed
        return {"commune": found and found.id, "place": place, "district": district}

    def body(self, typed: str) -> Columns:
        found = self._bodies.get(_key(typed))
        return {"unit": found and found.id, "body": found.name if found else typed}

    def field(self, typed: str) -> Columns:
        """A field brings the committee that supervises it."""
        found = self.fields.get(plain(typed))
        named = self._bodies.get(_key(found.committee)) if found else None
        committee = self.units.get(found.committee_unit, named) if found else None
        return {
            "field": found.name if found else typed,
            "committee": committee.name if committee else "",
            "committee_unit": committee and committee.id,
        }


def _key(name: str) -> str:
    return re.sub(r"\buy ban nhan dan\b", "ubnd", plain(name))
