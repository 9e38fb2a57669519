"""Loads and changes the days of reception, and notifies their hosts.

A host "cannot act" on a day if they may not serve as a delegate then.
"""

import secrets
from collections.abc import Iterable
from datetime import date
from typing import TypedDict, Unpack

from msgspec import Struct, structs
from sqlalchemy import ColumnElement, Connection, select

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.people import Person
from office.casework.letters.reception.paths import OWN
from office.casework.letters.reception.rules import State, recurring
from office.casework.letters.reception.tables import ReceptionDay, days, visits
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change
from office.kit.database.records import fetch_all, get_or_404
from office.kit.notices import notify
from office.kit.rights.ability import Action, can_act, get_obstacle, require_able
from office.kit.tabular.cells import format_value

# Matches the days that are not cancelled.
HELD = days.c.cancelled.is_(False)
IN_ORDER = days.c.day, days.c.starts, days.c.id


class NewDay(Struct, frozen=True, kw_only=True):
    day: date
    starts: str
    ends: str
    kind: str
    place: str
    points: str
    note: str
    person: str
    host: str


class DayChanges(TypedDict, total=False):
    day: date
    starts: str
    ends: str
    kind: str
    place: str
    points: str
    note: str
    person: str
    host: str
    cancelled: bool


def get_day(connection: Connection, id: int) -> ReceptionDay:
    return get_or_404(connection, ReceptionDay, id)


def list_days(connection: Connection, *conditions: ColumnElement[bool]) -> list[ReceptionDay]:
    return fetch_all(connection, ReceptionDay, select(days).where(*conditions).order_by(*IN_ORDER))


def without_host(
    connection: Connection, receptions: Iterable[ReceptionDay], today: date
) -> set[int]:
    coming = [reception.id for reception in receptions if reception.day >= today]
    is_able = can_act(Action.SERVE, days.c.person, days.c.day)
    return set(connection.scalars(select(days.c.id).where(days.c.id.in_(coming), HELD, ~is_able)))


def in_year(year: int) -> ColumnElement[bool]:
    return days.c.day.between(date(year, 1, 1), date(year, 12, 31))


def plan(tx: Change, reception: NewDay, repeat: str, until: date | None) -> list[int]:
    """Add one day of reception or a series, notify the host, and return the new ids.

    Skip days on which the host cannot act, or already has a reception at that hour. Refuse if none
    is left. Without `until`, a series runs to the end of the year.
    """
    first, works = reception.day, Deadlines(tx.connection).works
    same = days.c.person == reception.person, days.c.starts == reception.starts, HELD
    taken = set(tx.connection.scalars(select(days.c.day).where(*same)))
    _require_host(tx, reception.person, first)
    series = recurring(first, until or date(first.year, 12, 31), repeat, works)
    wanted = [day for day in series if _can_host(tx, reception.person, day)]
    if not (new := [day for day in wanted if day not in taken]):
        raise UserError("reception.planned_already")
    values = structs.asdict(reception)
    fresh = {"cancelled": False, "sequence": 0, "changed_at": tx.now}
    result = [
        tx.insert(days, **{**values, "day": day}, **fresh, uid=secrets.token_hex(12)) for day in new
    ]
    key = "reception.series_planned" if new[1:] else "reception.planned"
    _notify_host(tx, key, get_day(tx.connection, result[0]), len(new))
    return result


def unplan(tx: Change, change_id: int) -> None:
    first = tx.undo(change_id)[0]
    if first.table == days.name and first.after:
        _notify_host(tx, "reception.unplanned", ReceptionDay.from_mapping(first.after))


def amend(tx: Change, id: int, **values: Unpack[DayChanges]) -> None:
    """Change, cancel or restore a day. Once somebody has come, it stays on its date."""
    before = get_day(tx.connection, id)
    changed = {name for name, value in values.items() if getattr(before, name) != value}
    _require_free(tx.connection, id, changed)
    if not changed:
        return
    wanted = structs.replace(before, **values)
    if changed & {"person", "day", "cancelled"} and not wanted.cancelled:
        _require_host(tx, wanted.person, wanted.day)
    tx.update(days, id, **values, sequence=before.sequence + 1, changed_at=tx.now)
    after, handed_on = get_day(tx.connection, id), changed & {"person", "cancelled"}
    if handed_on and not before.cancelled:
        _notify_host(tx, "reception.relieved", before)
    if not after.cancelled:
        _notify_host(tx, "reception.planned" if handed_on else "reception.moved", after)


def _can_host(tx: Change, person: str, day: date) -> bool:
    return get_obstacle(tx.connection, Action.SERVE, person, day) is None


def _require_host(tx: Change, person: str, day: date) -> None:
    require_able(tx.connection, Action.SERVE, person, day)


def _require_free(connection: Connection, id: int, changed: set[str]) -> None:
    states = set(connection.scalars(select(visits.c.state).where(visits.c.day == id)))
    if states & {State.CALLED, State.DONE} and changed & {"day", "cancelled", "person"}:
        raise UserError("reception.day_begun")
    if State.WAITING in states and "cancelled" in changed:
        raise UserError("reception.day_booked")


def _notify_host(tx: Change, key: str, reception: ReceptionDay, count: int = 1) -> None:
    """Notify the host of a coming day, unless they made the change or can no longer act."""
    today = localtime(tx.now).date()
    is_news = reception.person != tx.by.actor and reception.day >= today
    if is_news and _can_host(tx, reception.person, today):
        facts = {
            "day": format_value(reception.day),
            "hour": reception.starts,
            "place": reception.place,
        }
        notify(
            tx.connection,
            reception.person,
            key,
            tx.now,
            link=OWN,
            due=reception.day,
            count=count,
            **facts,
        )


def host_named(person: Person) -> str:
    """Return a host's name with their office, which is the first of their titles."""
    return ", ".join(filter(None, (person.name, person.title.partition(",")[0])))
