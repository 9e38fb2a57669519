"""Merges a unit into another in one change. Each slice hands over its own by the hook `merged`."""

from __future__ import annotations

import json
from collections import Counter
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import hall_time
from office.kit.notices import notify
from office.kit.registry import slices
from office.kit.rights.actors import people_of, post_in_force
from office.kit.rights.tables import post, unit
from office.units.appointments import POST, appoint
from office.units.tables import mergers

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change

OUTSIDE_KINDS = ("department", "commune")


def mergers_of(connection: Connection, id: int | None) -> Sequence[Row[Any]]:
    """Return the mergers in which a unit took part, with both names."""
    old, heir = unit.alias(), unit.alias()
    found = select(mergers, old.c.name.label("old_name"), heir.c.name.label("heir_name"))
    found = found.join(old, old.c.id == mergers.c.unit).join(heir, heir.c.id == mergers.c.heir)
    own = (mergers.c.unit == id) | (mergers.c.heir == id)
    return connection.execute(found.where(own).order_by(mergers.c.id)).all()


def merger_of(connection: Connection, id: int | None) -> Row[Any] | None:
    """Return the merger that ended a unit."""
    return next((one for one in mergers_of(connection, id) if one.unit == id), None)


def heirs_for(connection: Connection, id: int, kind: str, today: date) -> dict[str, str]:
    """Return the units of a like kind that exist today: no body outside inherits a committee."""
    found = select(unit.c.id, unit.c.name).where(
        unit.c.kind.in_(OUTSIDE_KINDS if kind in OUTSIDE_KINDS else [kind]),
        unit.c.id != id,
        unit.c.id.not_in(select(mergers.c.unit)),
        func.coalesce(unit.c.first_day, today) <= today,
        func.coalesce(unit.c.last_day, today) >= today,
    )
    return {str(it.id): it.name for it in connection.execute(found.order_by(unit.c.name_order))}


def merge(c: Change, id: int, into: int, day: date, *, with_people: bool) -> None:
    """End a unit on the eve of `day`, which has come. The caller checks the heir."""
    old, heir = (c.connection.execute(select(unit).filter_by(id=it)).one() for it in (id, into))
    eve = min(day - timedelta(days=1), old.last_day or day)
    moved = Counter({"units.moved_people": _carry_over(c, old, into) if with_people else 0})
    c.update(unit, id, last_day=eve)
    for one in slices():
        moved.update(one.merged(c, old, heir) if one.merged else {})
    c.insert(mergers, unit=id, heir=into, day=day, moved=json.dumps(+moved))
    tell_heir(c, "units.notice_merged", old.name, into)


def tell_heir(c: Change, key: str, old: str, heir: int) -> None:
    for person in people_of(c.connection, unit.c.id == heir, c.now):
        notify(c.connection, person, key, c.now, link="/office", old=old)


def _carry_over(c: Change, old: Row[Any], heir: int) -> int:
    """Give the unit's last people a member's post: who leads the heir is another decision."""
    today = hall_time(c.now).date()
    last = min(today, old.last_day or today)
    there = people_of(c.connection, unit.c.id == heir, c.now)
    held = select(post).join(unit).where(unit.c.id == old.id, post_in_force(last))
    lasting = func.coalesce(post.c.last_day, today) >= today
    staying = held.where(post.c.person.not_in(there), lasting)
    posts = {one.person: one for one in c.connection.execute(staying)}
    for one in posts.values():
        kept = {"person": one.person, "title": one.title, "last_day": one.last_day}
        appoint(c, POST, kept | {"unit": heir, "rank": "member", "first_day": today})
    return len(posts)
