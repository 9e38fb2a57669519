"""Reads and amends a case, and says in SQL what `rules.py` says of one."""

from __future__ import annotations

from datetime import timedelta
from math import cos, radians
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import localtime
from office.feedback.answer_links import LINKS
from office.feedback.rules import METRES_A_DEGREE, OPEN, UNCOUNTED, Step, code_in, metres
from office.feedback.tables import cases, steps
from office.kit.derived_columns import derived_values
from office.kit.shortcuts import get_row_or_404

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping, Select, Table

    from office.kit.changes import Change
    from office.maps.shapes import Point

PATH = "/office/feedback"  # for the centre
WORK = "/office/cases"  # for the body that answers
COUNTED = cases.c.state.not_in(UNCOUNTED)
IS_OPEN = cases.c.state.in_(OPEN)
NEAR_METRES, NEAR_DAYS, MOST_NEAR = 150, timedelta(days=30), 200


def overdue(today: date) -> ColumnElement[bool]:
    return IS_OPEN & (cases.c.first_due < func.coalesce(cases.c.stopped_on, today))


def read(connection: Connection, id: int, table: Table = cases) -> RowMapping:
    """Return a case, or with `table` an answer, a photo or a reporter."""
    return get_row_or_404(connection, table, id)


def by_code(connection: Connection, raw_value: str) -> RowMapping | None:
    return connection.execute(select(cases).filter_by(code=code_in(raw_value))).mappings().first()


def with_merged(case: int) -> Select[int]:
    """Select the ids of a case and of all that were merged into it, at any depth."""
    family = select(cases.c.id).filter_by(id=case).cte(recursive=True)
    family = family.union(select(cases.c.id).where(cases.c.same_as == family.c.id))
    return select(family.c.id)


def near(
    connection: Connection, at: Point, today: date, *which: ColumnElement[bool]
) -> list[tuple[int, RowMapping]]:
    """Return recent cases around a point with their distances in metres, the nearest first."""
    north = NEAR_METRES / METRES_A_DEGREE
    east = north / max(cos(radians(at[0])), 0.01)
    query = select(cases).where(COUNTED, cases.c.received_on >= today - NEAR_DAYS, *which)
    query = query.where(cases.c.lat.between(at[0] - north, at[0] + north))
    query = query.where(cases.c.lon.between(at[1] - east, at[1] + east)).limit(MOST_NEAR)
    rows = connection.execute(query).mappings()
    around = ((round(metres(at, (row["lat"], row["lon"]))), row) for row in rows)
    return sorted(
        (entry for entry in around if entry[0] <= NEAR_METRES), key=lambda entry: entry[0]
    )


def amend(tx: Change, case: int, /, **values: Any) -> None:
    """Set columns, and those that follow from them. A lead that loses the case loses its links."""
    row = read(tx.connection, case)
    tx.update(cases, case, **values, **derived_values(cases, {**row, **values}))
    reassigned = any(values.get(name, row[name]) != row[name] for name in ("body", "unit"))
    if reassigned or values.get("state") in UNCOUNTED:
        LINKS.revoke_all(tx.connection, LINKS.subject == case, tx.now)


def move(
    tx: Change, case: int, step: Step, text: str = "", day: date | None = None, /, **values: Any
) -> RowMapping:
    """Amend a case, add the step to its story, and return it as it is now."""
    amend(tx, case, **values, last_step=step, moved_on=today_of(tx))
    row = read(tx.connection, case)
    payload = {"actor": tx.by.actor, "body": row["body"], "text": text, "day": day}
    tx.insert(steps, feedback=case, at=tx.now, step=step, **payload)
    return row


def add_step(tx: Change, case: int, step: Step) -> None:
    """Add a step to the story that leaves the case, and what it waits for, as it is."""
    payload = {"actor": tx.by.actor, "body": "", "text": ""}
    tx.insert(steps, feedback=case, at=tx.now, step=step, **payload)


def has_step(connection: Connection, case: int, step: Step) -> bool:
    return bool(connection.scalar(select(steps.c.id).filter_by(feedback=case, step=step).limit(1)))


def today_of(tx: Change) -> date:
    return localtime(tx.now).date()
