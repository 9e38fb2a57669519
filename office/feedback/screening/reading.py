"""What the centre reads beside a case: the reporters' words, its like, and who may lead it."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from office.feedback import identity, records
from office.feedback.cues import cues_in
from office.feedback.previews import preview_url
from office.feedback.records import COUNTED, IS_OPEN, NEAR_DAYS
from office.feedback.screening.rules import title_from, without_person
from office.feedback.tables import cases, reporters, steps
from office.kit.rights import actor_of, require
from office.kit.rights.tables import unit
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.petitions.triage.phrases import Said
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Connection, Row, RowMapping

    from hub.auth.keys import Key
    from hub.web.asking import Ask
    from office.kit.rights import Policy

MOST_VOICES, MOST_ALIKE, PRECEDENTS = 20, 4, 30


def asked(connection: Connection, ask: Ask, action: Policy) -> RowMapping:
    """Return the case of the address, if the visitor may do this to it."""
    return require(actor_of(ask), action, records.read(connection, id_in(ask.path["id"])))


def preview_of(ask: Ask, case: RowMapping) -> str:
    """There is no preview without a portal."""
    settings = ask.site.doors.settings
    return preview_url(settings, case["id"], ask.now) if settings.portal_url else ""


def steps_of(connection: Connection, case: int) -> Sequence[Row[Any]]:
    return connection.execute(select(steps).filter_by(feedback=case).order_by(steps.c.id)).all()


class Voices:
    """What the reporters of a case have typed. For the centre's staff alone."""

    def __init__(self, connection: Connection, case: int) -> None:
        own = select(reporters).filter_by(feedback=case).order_by(reporters.c.id)
        self.rows = connection.execute(own.limit(MOST_VOICES)).all()
        self.refuses = any(it.decides and it.consents is False for it in self.rows)
        self.has_contact = any(it.contact for it in self.rows)
        self.marked: list[tuple[str, list[tuple[str, bool]]]] = []
        self.warnings: set[str] = set()
        for row in self.rows:
            for part in filter(row._mapping.get, ("said", "landmark", "reply", "objection")):
                found = cues_in(said := Said(row._mapping[part]))
                self.marked.append((part if row.decides else "joined", list(said.marked(found))))
                self.warnings |= {it.meaning for it in found}

    def proposed(self, seal: Key) -> dict[str, str]:
        """Nothing is proposed from what may be a denunciation: one Enter would send it on."""
        if not self.rows or "denunciation" in self.warnings:
            return {"title": "", "text": ""}
        first = self.rows[0]
        words = "\n".join(filter(None, (first.said, first.landmark, first.reply)))
        text = without_person(words, identity.unsealed(seal, first.contact).name)
        return {"title": title_from(text) if first.said else "", "text": text}


class Alike(NamedTuple):
    metres: int | None
    case: RowMapping


def alike(connection: Connection, case: RowMapping, today: date) -> list[Alike]:
    """Return open cases near by, then those of the same village and kind."""
    others, found = (IS_OPEN, cases.c.id != case["id"]), {}
    if case["lat"] is not None:
        near = records.near(connection, (case["lat"], case["lon"]), today, *others)
        near.sort(key=lambda it: it[1]["kind"] != case["kind"])
        found = {row["id"]: Alike(metres, row) for metres, row in near}
    if case["commune"] and case["village"]:
        same = select(cases).filter_by(commune=case["commune"], kind=case["kind"]).where(*others)
        recent = same.where(cases.c.received_on >= today - NEAR_DAYS).limit(records.MOST_NEAR)
        for row in connection.execute(recent).mappings():
            if plain(row["village"]) == plain(case["village"]):
                found.setdefault(row["id"], Alike(None, row))
    return list(found.values())[:MOST_ALIKE]


class Leads:
    """The departments and communes of today."""

    def __init__(self, connection: Connection, today: date) -> None:
        outside = select(unit).where(unit.c.kind.in_(("department", "commune")))
        self.units = {
            it.id: it
            for it in connection.execute(outside.order_by(unit.c.name_order))
            if (it.first_day or today) <= today <= (it.last_day or today)
        }
        self.places = gazetteer(connection).by_id
        self.today = today
        self._communes = [
            (plain(it.name), it) for it in self.units.values() if it.kind == "commune"
        ]

    def of_commune(self, commune: int | None) -> str:
        """Return the commune's own body. `Tân Phú` and `Tân Phù` differ by their marks alone."""
        place = self.places.get(commune or 0)
        ending = plain(place.title) if place else "?"
        named = [it.name for key, it in self._communes if key.endswith(ending)]
        return str(max(named, key=lambda it: bool(place and it.endswith(place.name)), default=""))

    def usual(self, connection: Connection, kind: str) -> str:
        """Return the department that led most of the latest cases of this kind."""
        departments = [id for id, it in self.units.items() if it.kind == "department"]
        led = select(cases.c.unit).filter_by(kind=kind).where(COUNTED)
        # `+ 0` keeps the planner on the index by day, where it stops after a few.
        led = led.where((cases.c.unit + 0).in_(departments)).order_by(cases.c.received_on.desc())
        commonest = Counter(connection.scalars(led.limit(PRECEDENTS))).most_common(1)
        return str(self.units[commonest[0][0]].name) if commonest else ""
