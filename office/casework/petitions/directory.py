"""Turns the names of a place, a body and a field into a petition's columns.

A key is a name normalized for comparison.
"""

import re
from collections.abc import Iterable, Sequence
from datetime import date

from sqlalchemy import Connection, select

from office.casework.petitions.usual_fields import list_fields
from office.council.places.queries import gazetteer
from office.kit.council.profile import current_profile
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.database.records import fetch_all
from office.kit.database.rows import Values
from office.kit.rights.tables import Unit, unit
from office.kit.tabular.words import normalize_text

_SHORT_KINDS = {"p": "phuong", "x": "xa"}  # UBND P. Phú Trầm
_PROVINCE = re.compile(r"(?:ubnd|hdnd) (?:tinh|thanh pho) (.+)")
_SHORT_NAMES = {
    "office": ("Văn phòng", "Văn phòng HĐND"),
    "standing": ("Thường trực", "Thường trực HĐND"),
    "peoples_committee": ("UBND",),
    "delegation": ("Đoàn ĐBQH",),
}


class Directory:
    """Looks up places, bodies and fields by name. Build one and use it for many petitions.

    An unknown name is kept as it was written.
    """

    def __init__(self, connection: Connection) -> None:
        self.places = gazetteer(connection)
        # Of two units with one name, the one that still exists comes last and wins.
        units = fetch_all(connection, Unit, select(unit).order_by(unit.c.last_day.nulls_last()))
        self.units = {row.id: row for row in units}
        self._bodies = {body_key(row.name): row for row in units}
        provinces = {match[1] for name in self._bodies if (match := _PROVINCE.fullmatch(name))}
        self._province = f" {provinces.pop()}" if len(provinces) == 1 else ""
        self.short_names = _short_names(units)
        self._bodies = {
            body_key(name): row for name, row in self.short_names.items()
        } | self._bodies
        self.fields = {normalize_text(field.name): field for field in list_fields(connection)}

    def place(self, raw_value: str, day: date, district: str = "") -> Values:
        commune = self.places.find(raw_value, day, district)
        place = commune.title if commune else raw_value
        return {"commune": commune and commune.id, "place": place, "district": district}

    def body(self, raw_value: str) -> Values:
        """Return the columns `unit` and `body` for a body's name.

        A department is also found by its initials, if no other has them: `Sở GD&ĐT`.
        """
        name = body_key(raw_value)
        short = body_key(name.removesuffix(self._province))
        tried = (name, spelled_out(short, self._bodies), *_with_province(short, self._province))
        row = next((self._bodies[value] for value in tried if value in self._bodies), None)
        return {"unit": row and row.id, "body": row.name if row else raw_value}

    def whole_field(self, raw_value: str) -> str:
        """Complete a field's name from a part: `Giao thông` gives `Giao thông, xây dựng`.

        The text is returned unchanged unless exactly one field has that part.
        """
        names = (field.name for field in self.fields.values())
        matches = [
            name for name in names if field_key(raw_value) in map(field_key, name.split(","))
        ]
        return matches[0] if raw_value and len(matches) == 1 else raw_value

    def field(self, raw_value: str) -> Values:
        field = self.fields.get(normalize_text(raw_value))
        committee = None
        if field:
            by_name = self._bodies.get(body_key(field.committee))
            committee = self.units.get(field.committee_unit or 0, by_name)
        if for_delegation():  # it evaluates its answers itself
            committee = None
        return {
            "field": field.name if field else raw_value,
            "committee": committee.name if committee else "",
            "committee_unit": committee and committee.id,
        }


def _short_names(units: Sequence[Unit]) -> dict[str, Unit]:
    """Map short names, such as "UBND" or "Văn phòng", to the units that they mean.

    A kind of unit gets short names only if there is just one unit of that kind.
    """
    profile = current_profile()
    endings = ("", profile.level_word, profile.territory)
    result: dict[str, Unit] = {}
    for kind, names in _SHORT_NAMES.items():
        rows = [row for row in units if row.kind == kind]
        rows = [row for row in rows if row.last_day is None] or rows
        if len(rows) == 1:
            spellings = (*names, *(f"{names[-1]} {ending}".strip() for ending in endings))
            result |= dict.fromkeys(spellings, rows[0])
    return result


def body_key(name: str) -> str:
    """Normalize a body's name so that its usual spellings compare equal."""
    name = re.sub(r"\buy ban nhan dan\b", "ubnd", normalize_text(name))
    name = re.sub(r"\btp\b(?<!^so tp)", "thanh pho", name)
    if name.startswith("so "):  # only a province has departments
        name = re.sub(r" va\b| (?:tinh|thanh pho)$", "", name)
    return re.sub(r"(?<=^ubnd )[px](?= )", lambda match: _SHORT_KINDS[match[0]], name)


def field_key(name: str) -> str:
    """Normalize a field's name, dropping "về", "lĩnh vực" and "và"."""
    return re.sub(r"^(?:ve )?(?:linh vuc )?| va\b", "", normalize_text(name))


def spelled_out(key: str, known: Iterable[str]) -> str:
    """Return the key of the only department with these initials, or else the key itself."""
    if not key.startswith("so "):
        return key
    letters = "".join(key.split()[1:])
    departments = (value for value in known if value.startswith("so "))
    matches = [
        department
        for department in departments
        if "".join(word[0] for word in department.split()[1:]) == letters
    ]
    return matches[0] if len(matches) == 1 else key


def _with_province(key: str, province: str) -> list[str]:
    levels = (" tinh", " thanh pho")
    if key.startswith("so "):
        return [key + level + province for level in levels]
    return [key + province] if key.endswith(levels) else []
