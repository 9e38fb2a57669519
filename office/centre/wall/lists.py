"""The cases behind a figure, a screenful at a time. A wall may hang where visitors pass."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import case, func, literal

from hub.meeting.base import Refused
from office.centre.figures import Figures
from office.centre.links import EVER, NONE
from office.centre.periods import Period, period_in
from office.centre.rules import Klass, Work
from office.centre.steps import step_of
from office.centre.works import shape_of
from office.feedback.tables import cases
from office.kit.written import id_in

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row

ROWS = 8


class Shown(NamedTuple):
    work: Work
    klass: Klass
    period: Period | None
    total: int
    page: int
    pages: int
    rows: Sequence[Row[Any]]


def cases_of(connection: Connection, today: date, query: Mapping[str, str]) -> Shown:
    """Read the query of a `list_link`; the earliest deadline comes first."""
    try:
        work, klass = Work(query.get("work", "")), Klass(query.get("klass", ""))
    except ValueError:
        raise Refused("doors.no_page") from None
    period = None if query.get("period") == EVER else period_in(query.get("period", ""), today)
    it = shape_of(work, today)
    counted = Figures(connection, today).cases(work, period, klass, func.count())
    if step := query.get("step"):
        counted = counted.where(step_of(work, today) == step.replace("\0", ""))
    if commune := query.get("commune"):
        counted = counted.where(it.commune == (None if commune == NONE else id_in(commune)))
    total = connection.scalar(counted) or 0
    pages = max(1, -(-total // ROWS))
    page = min(max(1, id_in(query.get("page", ""))), pages)
    columns = it.code, _title(work, it.title), it.body, it.due, it.open, it.stopped_on, it.done_on
    found = counted.with_only_columns(*(one.label(f"c{at}") for at, one in enumerate(columns)))
    rows = connection.execute(found.order_by(it.due, it.id).limit(ROWS).offset((page - 1) * ROWS))
    return Shown(work, klass, period, total, page, pages, rows.all())


def _title(work: Work, title: ColumnElement[str]) -> ColumnElement[str]:
    """Letters, papers and documents go by their number alone."""
    if work is Work.FEEDBACK:
        return case((cases.c.public, title), else_="")
    return title if work in (Work.PETITIONS, Work.TASKS) else literal("")
