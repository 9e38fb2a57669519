"""A merged unit's heir supervises, or is supervised, in its place. Closed ones keep its name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.rights.tables import Unit
from office.kit.unit_merge import belongs_to_body, reassign_rows, select_rows
from office.supervision.tables import SupervisedBody, bodies, supervisions

if TYPE_CHECKING:
    from sqlalchemy import Row

    from office.kit.changes import Change

IS_OPEN = supervisions.c.closed_on.is_(None)


def merged(tx: Change, old_row: Row[Any], heir_row: Row[Any]) -> dict[str, int]:
    """Put a merged unit's heir in its place in all open supervisions, and return their count."""
    old, heir = Unit.from_row(old_row), Unit.from_row(heir_row)
    overseer = {"unit": heir.id, "overseer": heir.name}
    led = reassign_rows(tx, supervisions, overseer, supervisions.c.unit == old.id, IS_OPEN)
    lasting = bodies.c.supervision.in_(select(supervisions.c.id).where(IS_OPEN))
    with_heir = {
        entry.supervision
        for entry in select_rows(tx, bodies, belongs_to_body(bodies, heir), lasting)
    }
    supervised = select_rows(tx, bodies, belongs_to_body(bodies, old), lasting)
    for body in map(SupervisedBody.from_row, supervised):
        if body.supervision in with_heir:
            tx.delete(bodies, body.id)
        else:
            tx.update(bodies, body.id, body=heir.name, unit=heir.id)
    return {"units.moved_supervisions": led + len(supervised)}
