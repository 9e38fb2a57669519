"""Tells those who go, and the host, of a visit that is new, changed or called off."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.clock import localtime
from hub.errors import UserError
from office.kit.fingerprints import fingerprint_of
from office.kit.notices import notify
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import unit
from office.kit.tables.cells import format_value
from office.petitions.directory import Directory
from office.supervision.visits.rules import State, sites_in
from office.supervision.visits.store import OWN, people_on
from office.supervision.visits.tables import visits

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from office.kit.changes import Change

GOING, HOST = "going", "host"


def is_owed(row: Row[Any], audience: str) -> bool:
    """Nobody needs to hear that a visit is off of which they never knew."""
    if audience not in row.told:
        return bool(row.state == State.OPEN)
    return bool(row.told[audience]["facts"] != _facts(row, audience))


def officials_of(connection: Connection, row: Row[Any], now: int) -> list[str]:
    """Return who holds a post in the commune or the body that is visited."""
    directory = Directory(connection)
    host = directory.body(f"UBND {row.place}")["unit"] or directory.body(row.place)["unit"]
    return people_in_units(connection, unit.c.id == host, now) if host else []


def notify_audience(tx: Change, row: Row[Any], audience: str) -> None:
    today = localtime(tx.now).date()
    if row.day < today or row.closed_at is not None:
        raise UserError("visits.moved_on")
    if not is_owed(row, audience):
        return
    people = people_on(row) if audience == GOING else officials_of(tx.connection, row, tx.now)
    people = people if row.state == State.OPEN else []
    before = row.told.get(audience, {})
    facts = {"place": row.place, "day": format_value(row.day), "hour": row.departure}
    facts |= {"subject": row.title, "sites": ", ".join(sites_in(row.sites))}
    link = f"{OWN}/{row.id}" if audience == GOING else "/office/notices"
    due = today if (row.day - today).days < 2 else None  # the morning's mail would come too late
    for person in people:
        notify(
            tx.connection, person, f"visits.notice_{audience}", tx.now, link=link, due=due, **facts
        )
    for person in sorted({*before.get("people", ())} - {*people}):
        was = {"place": before["place"], "day": before["day"]}
        notify(tx.connection, person, "visits.notice_off", tx.now, link="/", due=due, **was)
    payload = {"on": today.isoformat(), "people": people, "facts": _facts(row, audience)}
    payload |= {"place": facts["place"], "day": facts["day"]}
    tx.update(visits, row.id, told=row.told | {audience: payload})


def _facts(row: Row[Any], audience: str) -> str:
    more = (row.departure, row.gathering, row.programme, people_on(row))
    shared = (str(row.day), row.place, row.sites, row.state == State.CANCELLED)
    return fingerprint_of((*shared, *more) if audience == GOING else shared)
