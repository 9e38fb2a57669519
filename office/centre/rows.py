"""Everything that a line of a list says of its case."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import case, func, select

from db.engine import portions
from office.centre.figures import classes_of
from office.centre.rules import CLASSES, Klass, Work
from office.centre.sql_days import DayNumber
from office.centre.steps import step_of
from office.centre.telling import MORE
from office.centre.works import Shape, shape_of

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import ColumnElement, RowMapping, Select

    from office.centre.figures import Figures


def days_late(it: Shape, today: date) -> ColumnElement[int]:
    end = case((it.open, func.coalesce(it.stopped_on, today)), else_=it.done_on)
    return case((end > it.due, DayNumber(end) - DayNumber(it.due)), else_=0)


def rows_of(figures: Figures, work: Work, ids: Select[Any]) -> list[RowMapping]:
    """The ids come first, in their order, so that only the rows of one page are worked out."""
    it, connection = shape_of(work, figures.today), figures.connection
    wanted, found = connection.scalars(ids).all(), dict[int, "RowMapping"]()
    lines = select(*_columns(work, figures.today)).select_from(it.source)
    for portion in portions(wanted):
        some = lines.where(it.id.in_(portion))
        found |= {row["id"]: row for row in connection.execute(some).mappings()}
    return [found[id] for id in wanted if id in found]


def oldest(figures: Figures, work: Work, which: Select[Any], most: int) -> list[RowMapping]:
    """Return those of some cases whose original deadline comes first."""
    it = shape_of(work, figures.today)
    return rows_of(
        figures, work, which.with_only_columns(it.id).order_by(it.due, it.id).limit(most)
    )


def _columns(work: Work, today: date) -> Iterator[ColumnElement[Any]]:
    it = shape_of(work, today)
    rule = classes_of(it, today)
    yield from (getattr(it, name).label(name) for name in it._fields[2:])
    classes = ((it.due.is_not(None) & rule[name], name.value) for name in CLASSES)
    yield case(*classes, (rule[Klass.WAITING], Klass.WAITING.value), else_="").label("klass")
    yield from (days_late(it, today).label("days_late"), step_of(work, today).label("step"))
    yield from MORE.get(work, ())
