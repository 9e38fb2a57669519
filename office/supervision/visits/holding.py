"""In whose device notes still are, as far as the devices have said."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.clock import hall_time
from office.supervision.visits.records import people_on
from office.supervision.visits.rules import Hold, hold_of
from office.supervision.visits.tables import devices

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Connection, Row

DEVICES = 20  # of one person on one visit; those heard of longest ago are forgotten


class Holder(NamedTuple):
    """A person, by the most pressing of their devices."""

    name: str
    hold: Hold
    waiting: int
    seen_at: int


def note_device(connection: Connection, visit: int, person: str, device: str, **said: Any) -> None:
    id = f"{visit}/{person}/{device}"
    own = select(devices.c.id).filter_by(visit=visit, person=person).where(devices.c.id != id)
    old = connection.scalars(own.order_by(devices.c.seen_at.desc()).offset(DEVICES - 1)).all()
    connection.execute(devices.delete().where(devices.c.id.in_([id, *old])))
    connection.execute(devices.insert().values(id=id, visit=visit, person=person, **said))


def holders(
    connection: Connection, rows: Sequence[Row[Any]], today: date
) -> dict[int, dict[str, Holder]]:
    """Return them by visit and person. Who stays at a desk counts only while they hold notes."""
    visits = {row.id: row for row in rows}
    found: dict[int, dict[str, Holder]] = {id: {} for id in visits}
    for one in connection.execute(select(devices).where(devices.c.visit.in_(visits))):
        row, seen = visits[one.visit], hall_time(one.seen_at).date()
        if one.waiting or one.person in people_on(row):
            hold = hold_of(one.waiting, seen, row.day, today, finished=one.finished)
            new = Holder(one.name, hold, one.waiting, one.seen_at)
            found[row.id][one.person] = _joined(found[row.id].get(one.person), new)
    return found


def _joined(old: Holder | None, new: Holder) -> Holder:
    if old is None:
        return new
    first = min(old, new, key=lambda one: list(Hold).index(one.hold))
    return first._replace(waiting=old.waiting + new.waiting)
