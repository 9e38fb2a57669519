"""Reads and amends a case, and says in SQL what `rules.py` says of one."""

from __future__ import annotations

from datetime import timedelta
from math import cos, radians
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.feedback.rules import METRES_A_DEGREE, OPEN, UNCOUNTED, Point, Step, code_in, metres
from office.feedback.tables import cases, steps
from office.kit.derived_columns import keys_of

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping, Table

    from office.kit.changes import Change

PATH = "/office/feedback"  # for the centre
WORK = "/office/cases"  # for the body that answers
COUNTED = cases.c.state.not_in(UNCOUNTED)
IS_OPEN = cases.c.state.in_(OPEN)
NEAR_METRES, NEAR_DAYS, MOST_NEAR = 150, timedelta(days=30), 200


def overdue(today: date) -> ColumnElement[bool]:
    return IS_OPEN & (cases.c.first_due < func.coalesce(cases.c.stopped_on, today))


def read(connection: Connection, id: int, table: Table = cases) -> RowMapping:
    """Return a case, or with `table` an answer, a photo or a reporter."""
    row = connection.execute(select(table).filter_by(id=id)).mappings().first()
    if row is None:
        raise Refused("doors.no_page")
    return row


def by_code(connection: Connection, typed: str) -> RowMapping | None:
    return connection.execute(select(cases).filter_by(code=code_in(typed))).mappings().first()


def near(
    connection: Connection, at: Point, today: date, *which: ColumnElement[bool]
) -> list[tuple[int, RowMapping]]:
    """Return recent cases around a point with their distances in metres, the nearest first."""
    north = NEAR_METRES / METRES_A_DEGREE
    east = north / max(cos(radians(at[0])), 0.01)
    found = select(cases).where(COUNTED, cases.c.received_on >= today - NEAR_DAYS, *which)
    found = found.where(cases.c.lat.between(at[0] - north, at[0] + north))
    found = found.where(cases.c.lon.between(at[1] - east, at[1] + east)).limit(MOST_NEAR)
    rows = connection.execute(found).mappings()
    around = ((round(metres(at, (it["lat"], it["lon"]))), it) for it in rows)
    return sorted((it for it in around if it[0] <= NEAR_METRES), key=lambda it: it[0])


def amend(c: Change, case: int, /, **values: Any) -> None:
    """Set columns, and those that follow from them."""
    row = read(c.connection, case)
    c.update(cases, case, **values, **keys_of(cases, {**row, **values}))


def move(
    c: Change, case: int, step: Step, said: str = "", day: date | None = None, /, **values: Any
) -> RowMapping:
    """Amend a case, add the step to its story, and return it as it is now."""
    amend(c, case, **values, last_step=step, moved_on=today_of(c))
    row = read(c.connection, case)
    told = {"actor": c.by.actor, "body": row["body"], "text": said, "day": day}
    c.insert(steps, feedback=case, at=c.now, step=step, **told)
    return row


def has_step(connection: Connection, case: int, step: Step) -> bool:
    return bool(connection.scalar(select(steps.c.id).filter_by(feedback=case, step=step).limit(1)))


def today_of(c: Change) -> date:
    return hall_time(c.now).date()
