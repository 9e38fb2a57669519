"""Everything that a line of a list says of its case."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import case, func, literal, select

from db.engine import chunked
from office.centre.case_rows import MORE
from office.centre.figures import classes_of
from office.centre.rules import CLASSES, Klass, Work
from office.centre.sql_days import DayNumber
from office.centre.steps import step_of
from office.centre.work_kinds import Shape, shape_of

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from datetime import date

    from sqlalchemy import ColumnElement, RowMapping, Select

    from office.centre.figures import Figures
    from office.centre.periods import Period


def days_late(shape: Shape, today: date) -> ColumnElement[int]:
    end = case((shape.open, func.coalesce(shape.stopped_on, today)), else_=shape.done_on)
    return case((end > shape.due, DayNumber(end) - DayNumber(shape.due)), else_=0)


def rows_of(
    figures: Figures, work: Work, wanted: Sequence[int], held: Period | None = None
) -> list[RowMapping]:
    """Return some cases in the order given, each with the body that held it after `held`."""
    shape, connection = shape_of(work, figures.today), figures.connection
    result = dict[int, "RowMapping"]()
    named = figures.body(work, held).label("body"), literal(work.value).label("work")
    lines = select(*_columns(work, figures.today), *named).select_from(shape.source)
    for portion in chunked(wanted):
        some = lines.where(shape.id.in_(portion))
        result |= {row["id"]: row for row in connection.execute(some).mappings()}
    return [result[id] for id in wanted if id in result]


def oldest(figures: Figures, work: Work, which: Select[Any], most: int) -> list[RowMapping]:
    """Return those of some cases whose original deadline comes first."""
    shape = shape_of(work, figures.today)
    ids = which.with_only_columns(shape.id).order_by(shape.due, shape.id).limit(most)
    return rows_of(figures, work, figures.connection.scalars(ids).all())


def _columns(work: Work, today: date) -> Iterator[ColumnElement[Any]]:
    shape = shape_of(work, today)
    rule = classes_of(shape, today)
    names = (name for name in shape._fields[2:] if name not in ("shared", "body"))
    yield from (getattr(shape, name).label(name) for name in names)
    classes = ((shape.due.is_not(None) & rule[name], name.value) for name in CLASSES)
    yield case(*classes, (rule[Klass.WAITING], Klass.WAITING.value), else_="").label("klass")
    yield from (days_late(shape, today).label("days_late"), step_of(work, today).label("step"))
    yield from MORE.get(work, ())
