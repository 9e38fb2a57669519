"""Works out whose devices still hold unsent notes, as far as the devices have reported.

On a field visit people take notes on their phones, often offline. Each device reports how many
notes are still `waiting` to be sent.
"""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.clock import localtime
from office.kit.database.records import fetch_all
from office.oversight.supervision.visits.rules import DeviceState, device_state
from office.oversight.supervision.visits.store import Visit, people_on
from office.oversight.supervision.visits.tables import VisitDevice, devices

DEVICES = 20  # of one person on one visit; those heard of longest ago are forgotten


class Holder(NamedTuple):
    """A person, with the most pressing state of their devices and all their unsent notes."""

    name: str
    state: DeviceState
    waiting: int
    seen_at: int


def note_device(
    connection: Connection,
    visit: int,
    person: str,
    device: str,
    *,
    name: str,
    waiting: int,
    finished: bool,
    seen_at: int,
) -> None:
    """Store a device's report in place of its last, and forget the person's oldest devices."""
    id = f"{visit}/{person}/{device}"
    query = select(devices.c.id).filter_by(visit=visit, person=person).where(devices.c.id != id)
    old = connection.scalars(query.order_by(devices.c.seen_at.desc()).offset(DEVICES - 1)).all()
    connection.execute(devices.delete().where(devices.c.id.in_([id, *old])))
    reported = {"name": name, "waiting": waiting, "finished": finished, "seen_at": seen_at}
    connection.execute(devices.insert().values(id=id, visit=visit, person=person, **reported))


def holders(
    connection: Connection, loaded: Sequence[Visit], today: date
) -> dict[int, dict[str, Holder]]:
    """Return who has a device on each visit, by visit and person.

    Somebody who does not go on the visit is listed only while they hold unsent notes.
    """
    visits = {visit.id: visit for visit in loaded}
    result: dict[int, dict[str, Holder]] = {id: {} for id in visits}
    for device in fetch_all(
        connection, VisitDevice, select(devices).where(devices.c.visit.in_(visits))
    ):
        visit, seen = visits[device.visit], localtime(device.seen_at).date()
        if device.waiting or device.person in people_on(visit):
            state = device_state(device.waiting, seen, visit.day, today, finished=device.finished)
            new = Holder(device.name, state, device.waiting, device.seen_at)
            result[visit.id][device.person] = _joined(result[visit.id].get(device.person), new)
    return result


def _joined(old: Holder | None, new: Holder) -> Holder:
    if old is None:
        return new
    first = min(old, new, key=lambda holder: list(DeviceState).index(holder.state))
    return first._replace(waiting=old.waiting + new.waiting)
