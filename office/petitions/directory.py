"""Turns the names of a place, a body and a field into a petition's columns."""

from __future__ import annotations

import re
from collections import defaultdict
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
_SHORT_KINDS = {"p": "phuong", "x": "xa"}  # UBND P. Phú Trầm


class Directory:
    """Read once for many petitions. A name that nobody knows is kept as it was written."""

    def __init__(self, connection: Connection) -> None:
        self.places = gazetteer(connection)
        # Of two units with one name, the one that still exists comes last and wins.
        units = connection.execute(select(unit).order_by(unit.c.last_day.nulls_last())).all()
        self.units = {one.id: one for one in units}
        self._bodies = {_key(one.name): one for one in units}
        self._short: dict[str, list[str]] = defaultdict(list)
        for name in self._bodies:
            if name.startswith("so "):
                self._short["".join(it[0] for it in name.split()[1:] if it != "va")].append(name)
        self.fields = {plain(one.name): one for one in subjects(connection)}

    def place(self, typed: str, day: date, district: str = "") -> Columns:
        found = self.places.find(typed, day, district)
        place = found.title if found else typed
        return {"commune": found and found.id, "place": place, "district": district}

    def body(self, typed: str) -> Columns:
        """A department is also known by initials that no other has: `Sở GD&ĐT`."""
        name = _key(typed)
        first, *letters = name.split() or [""]
        short = self._short.get("".join(letters), []) if first == "so" else []
        found = self._bodies.get(short[0] if len(short) == 1 else name)
        return {"unit": found and found.id, "body": found.name if found else typed}

    def whole_field(self, typed: str) -> str:
        """Return the only field that has this as a part: `Giao thông` of `Giao thông, xây dựng`."""
        names = (it.name for it in self.fields.values())
        found = [it for it in names if plain(typed) in map(plain, it.split(","))]
        return found[0] if typed and len(found) == 1 else typed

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
    name = re.sub(r"\buy ban nhan dan\b", "ubnd", plain(name))
    return re.sub(r"(?<=^ubnd )[px](?= )", lambda it: _SHORT_KINDS[it[0]], name)
