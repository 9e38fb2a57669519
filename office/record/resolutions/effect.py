"""Which resolution acts on which, and what is in force on a day."""

from __future__ import annotations

import re
from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from hub.meeting.base import Refused
from office.outgoing.flow import State
from office.outgoing.tables import outgoing
from office.record.resolutions.records import KEPT
from office.record.resolutions.tables import relations, resolutions, texts
from office.record.resolutions.text.pieces import tidy

if TYPE_CHECKING:
    from sqlalchemy import Connection

KINDS = {"amends": "amended", "replaces": "replaced", "annuls": "annulled"}  # the weakest first
# What a closed sitting has adopted has its number in the register alone.
NUMBERED = outgoing.c.state.in_((State.ISSUED, State.ANNULLED)) & ~resolutions.c.withheld
_NOTATION = re.compile(r"(?:NGHỊQUYẾT)?(?:SỐ:?)?(\d{1,4})/(?:(\d{4})/)?NQ[-–/]H[ĐÐD]ND(\d{0,2})")

Name = tuple[str, int]  # notation and year


class Issued(Struct, frozen=True):
    """A resolution with a number."""

    id: int
    notation: str
    day: date
    title: str
    normative: bool
    effective: date
    expires: date | None
    state: str

    @property
    def name(self) -> Name:
        return self.notation, self.day.year


class Relation(Struct, frozen=True):
    """`by` and `to` are None while the one is not issued, or the other is not kept here."""

    id: int
    resolution: int
    kind: str
    name: Name
    by: Issued | None
    to: Issued | None


class Effects:
    """All issued resolutions and their relations."""

    def __init__(self, connection: Connection) -> None:
        facts = outgoing.c.notation, outgoing.c.day, texts.c.title
        dates = resolutions.c["normative", "effective", "expires"]
        rows = select(resolutions.c.id, *facts, *dates, outgoing.c.state).select_from(KEPT)
        newest = outgoing.c.day.desc(), outgoing.c.number.desc()
        numbered = connection.execute(rows.where(NUMBERED).order_by(*newest))
        self.issued = {row.id: Issued(**row._asdict()) for row in numbered}
        named = {one.name: one for one in self.issued.values()}
        self.relations: list[Relation] = []
        self._upon: dict[Name, list[Relation]] = {}
        for id, by, kind, *name in connection.execute(select(relations).order_by(relations.c.id)):
            key = (name[0], name[1])
            one = Relation(id, by, kind, key, self.issued.get(by), named.get(key))
            self.relations.append(one)
            if one.by and one.by.state == State.ISSUED:
                self._upon.setdefault(key, []).append(one)

    def of(self, resolution: int) -> list[Relation]:
        return [one for one in self.relations if one.resolution == resolution]

    def upon(self, name: Name) -> list[Relation]:
        """Return what issued resolutions do to this one."""
        return self._upon.get(name, [])

    def older(self) -> list[Name]:
        """Return those that are acted on but not kept here."""
        return sorted(name for name, found in self._upon.items() if not found[0].to)

    def done_to(self, name: Name, day: date) -> str:
        """Return the strongest thing done to a resolution by a day, or nothing."""
        kinds = {one.kind for one in self.upon(name) if one.by and one.by.effective <= day}
        return next((KINDS[kind] for kind in reversed(KINDS) if kind in kinds), "")

    def state(self, one: Issued, day: date) -> str:
        done = self.done_to(one.name, day)
        if one.state == State.ANNULLED:
            return "void"
        if done in ("replaced", "annulled"):
            return done
        if day < one.effective:
            return "not_yet"
        return "expired" if one.expires and one.expires < day else done or "in_force"


def name_in(typed: str, year: str) -> Name:
    """Return a typed number as the register writes it. One without a year needs it beside."""
    found = _NOTATION.fullmatch(tidy(typed).upper().replace(" ", ""))
    if found is None:
        raise Refused("resolutions.number_unreadable", typed=typed[:40])
    year = found[2] or year.strip()
    if not re.fullmatch(r"(19|20)[0-9]{2}", year):
        raise Refused("resolutions.year_needed")
    parts = f"{int(found[1]):02}", found[2], f"NQ-HĐND{found[3]}"
    return "/".join(filter(None, parts)), int(year)
