"""Reads and changes the days of reception, and tells whoever receives."""

from __future__ import annotations

import secrets
from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.kit.notices import notify
from office.kit.tables.cells import written
from office.letters.reception.paths import OWN
from office.letters.reception.rules import State, recurring
from office.letters.reception.tables import days, visits

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping

    from hub.meeting.people import Person
    from office.kit.changes import Change

HELD = days.c.cancelled.is_(False)
IN_ORDER = days.c.day, days.c.starts, days.c.id


def read(connection: Connection, id: int) -> RowMapping:
    if row := connection.execute(select(days).where(days.c.id == id)).mappings().first():
        return row
    raise Refused("doors.no_page")


def days_where(connection: Connection, *which: ColumnElement[bool]) -> Sequence[RowMapping]:
    return connection.execute(select(days).where(*which).order_by(*IN_ORDER)).mappings().all()


def in_year(year: int) -> ColumnElement[bool]:
    return days.c.day.between(date(year, 1, 1), date(year, 12, 31))


def plan(c: Change, values: Mapping[str, Any], repeat: str, until: date | None) -> list[int]:
    """Add a day or a series. A day on which the same person receives at that hour is left out."""
    first, works = values["day"], Deadlines(c.connection).works
    same = days.c.person == values["person"], days.c.starts == values["starts"], HELD
    taken = set(c.connection.scalars(select(days.c.day).where(*same)))
    wanted = recurring(first, until or date(first.year, 12, 31), repeat, works)
    if not (new := [day for day in wanted if day not in taken]):
        raise Refused("reception.planned_already")
    fresh = {"cancelled": False, "sequence": 0, "changed_at": c.now}
    made = [
        c.insert(days, **{**values, "day": it}, **fresh, uid=secrets.token_hex(12)) for it in new
    ]
    key = "reception.series_planned" if new[1:] else "reception.planned"
    _tell(c, key, read(c.connection, made[0]), len(new))
    return made


def unplan(c: Change, change_id: int) -> None:
    first = c.undo(change_id)[0]
    if first.table == days.name and first.after:
        _tell(c, "reception.unplanned", first.after)


def amend(c: Change, id: int, **values: Any) -> None:
    """Change, cancel or restore a day. Once somebody has come, it stays on its date."""
    before = read(c.connection, id)
    changed = {name for name, value in values.items() if before[name] != value}
    _require_free(c.connection, id, changed)
    if not changed:
        return
    c.update(days, id, **values, sequence=before["sequence"] + 1, changed_at=c.now)
    after, handed_on = read(c.connection, id), changed & {"person", "cancelled"}
    if handed_on and not before["cancelled"]:
        _tell(c, "reception.relieved", before)
    if not after["cancelled"]:
        _tell(c, "reception.planned" if handed_on else "reception.moved", after)


def _require_free(connection: Connection, id: int, changed: set[str]) -> None:
    states = set(connection.scalars(select(visits.c.state).where(visits.c.day == id)))
    if states & {State.CALLED, State.DONE} and changed & {"day", "cancelled", "person"}:
        raise Refused("reception.day_begun")
    if State.WAITING in states and "cancelled" in changed:
        raise Refused("reception.day_booked")


def _tell(c: Change, key: str, row: Mapping[Any, Any], count: int = 1) -> None:
    if row["person"] != c.by.actor and row["day"] >= hall_time(c.now).date():
        facts = {"day": written(row["day"]), "hour": row["starts"], "place": row["place"]}
        notify(
            c.connection, row["person"], key, c.now, link=OWN, due=row["day"], count=count, **facts
        )


def host_named(person: Person) -> str:
    """Of several titles the first is the office; the others are parts in a session."""
    return ", ".join(filter(None, (person.name, person.title.partition(",")[0])))
