"""A merged unit's heir supervises, or is supervised, in its place. Closed ones keep its name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.handing_over import hand_over, of_body, rows_of
from office.supervision.tables import bodies, supervisions

if TYPE_CHECKING:
    from sqlalchemy import Row

    from office.kit.changes import Change

IS_OPEN = supervisions.c.closed_on.is_(None)


def merged(c: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    overseer = {"unit": heir.id, "overseer": heir.name}
    led = hand_over(c, supervisions, overseer, supervisions.c.unit == old.id, IS_OPEN)
    lasting = bodies.c.supervision.in_(select(supervisions.c.id).where(IS_OPEN))
    there = {one.supervision for one in rows_of(c, bodies, of_body(bodies, heir), lasting)}
    supervised = rows_of(c, bodies, of_body(bodies, old), lasting)
    for one in supervised:
        if one.supervision in there:
            c.delete(bodies, one.id)
        else:
            c.update(bodies, one.id, body=heir.name, unit=heir.id)
    return {"units.moved_supervisions": led + len(supervised)}
