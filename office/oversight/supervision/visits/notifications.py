"""Tells those who go, and the host, of a visit that is new, changed or called off.

An audience is one of these two groups: `GOING`, the team members on the field visit, or `HOST`, the
officials of the place visited. `visit.told` stores for each who was last notified, and a
fingerprint of what they were told.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, Connection

from db.engine import chunked
from hub.clock import localtime
from hub.errors import UserError
from office.casework.petitions.directory import Directory
from office.kit.changes import Change, Revision
from office.kit.database.records import fetch_all
from office.kit.fingerprints import fingerprint_of
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices, undo_notices
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import unit
from office.kit.tabular.cells import format_value
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.visits.rules import State, sites_in
from office.oversight.supervision.visits.store import (
    OWN,
    Visit,
    load_visit,
    people_on,
    select_visits,
)
from office.oversight.supervision.visits.tables import visits

GOING, HOST = "going", "host"


def is_owed(visit: Visit, audience: str) -> bool:
    """Return whether an audience must be notified, because the visit is new to it or changed.

    Nobody needs to hear that a visit is off of which they never knew.
    """
    if audience not in visit.told:
        return bool(visit.state == State.OPEN)
    return bool(visit.told[audience]["facts"] != _facts(visit, audience))


def officials_of(connection: Connection, visit: Visit, now: int) -> list[str]:
    """Return who holds a post in the commune or the body that is visited."""
    directory = Directory(connection)
    host = directory.body(f"UBND {visit.place}")["unit"] or directory.body(visit.place)["unit"]
    return people_in_units(connection, unit.c.id == host, now) if host else []


def notify_audience(tx: Change, visit: Visit, audience: str) -> None:
    """Notify those who go, or the host, and record what they were told.

    Those who were notified before and are no longer concerned hear that it is off.
    """
    today = localtime(tx.now).date()
    if visit.day < today or visit.closed_at is not None:
        raise UserError("visits.moved_on")
    if not is_owed(visit, audience):
        return
    people = people_on(visit) if audience == GOING else officials_of(tx.connection, visit, tx.now)
    people = people if visit.state == State.OPEN else []
    before = visit.told.get(audience, {})
    facts = {"place": visit.place, "day": format_value(visit.day), "hour": visit.departure}
    facts |= {"subject": visit.title, "sites": ", ".join(sites_in(visit.sites))}
    link = f"{OWN}/{visit.id}" if audience == GOING else "/office/notices"
    due = today if (visit.day - today).days < 2 else None  # the morning's mail would come too late
    if before:
        _retire_earlier(tx, audience, before)
    for person in people:
        notify(
            tx.connection, person, f"visits.notice_{audience}", tx.now, link=link, due=due, **facts
        )
    for person in sorted({*before.get("people", ())} - {*people}):
        was = {"place": before["place"], "day": before["day"]}
        notify(tx.connection, person, "visits.notice_off", tx.now, link="/", due=due, **was)
    payload = {"on": today.isoformat(), "people": people, "facts": _facts(visit, audience)}
    payload |= {"place": facts["place"], "day": facts["day"]}
    if visit.state == State.CANCELLED:
        payload["off"] = before.get("people", [])
    tx.update(visits, visit.id, told=visit.told | {audience: payload})


def _retire_earlier(tx: Change, audience: str, told: Mapping[str, Any]) -> None:
    retire_notices(
        tx.connection,
        tx.now,
        notice.c.key.in_((f"visits.notice_{audience}", "visits.notice_off")),
        notice.c.person.in_([*told["people"], *told.get("off", ())]),
        *(notice.c.facts[name].as_string() == told[name] for name in ("place", "day")),
    )


def on_change(tx: Change) -> None:
    """Tell of the visits that a change to them or their supervision has cancelled or restored."""
    for ids in chunked(list(tx.touched.get(visits.name, {}))):
        _tell_if_off_or_on(visits.c.id.in_(ids), tx)
    # Afterwards, so that the change of the supervision can still be undone.
    for ids in chunked(list(tx.touched.get(supervisions.name, {}))):
        tx.follow_ups.append(partial(_tell_if_off_or_on, visits.c.supervision.in_(ids)))


def _tell_if_off_or_on(which: ColumnElement[bool], tx: Change) -> None:
    """Tell those who expect a visit that it is off, and those who heard so that it is on again.

    A host that was told on paper must be told in the same way.
    """
    ahead = visits.c.day >= localtime(tx.now).date(), visits.c.closed_at.is_(None)
    for visit in fetch_all(tx.connection, Visit, select_visits().where(which, *ahead)):
        misled = "people" if visit.state == State.CANCELLED else "off"
        for audience in (name for name, told in visit.told.items() if told.get(misled)):
            notify_audience(tx, load_visit(tx.connection, visit.id), audience)


def follow_undo(tx: Change, undone: list[Revision]) -> None:
    """Take back what an undone cancellation or restoration did to the notices."""
    if any((entry.before or {}).get("told") != (entry.after or {}).get("told") for entry in undone):
        undo_notices(tx.connection, undone[0].at, notice.c.key.startswith("visits."))


def _facts(visit: Visit, audience: str) -> str:
    more = (visit.departure, visit.gathering, visit.programme, people_on(visit))
    shared = (str(visit.day), visit.place, visit.sites, visit.state == State.CANCELLED)
    return fingerprint_of((*shared, *more) if audience == GOING else shared)
