"""Loads the rows of a list of cases."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, case, func, literal, select

from db.engine import chunked
from office.casework.tasks.source_readers import is_restricted
from office.kit.database.records import fetch_all
from office.oversight.centre.case_rows import MORE, ROW_TYPES, CaseRow
from office.oversight.centre.figures import Figures, category_conditions
from office.oversight.centre.periods import Period
from office.oversight.centre.rules import CLASSES, Category, Work
from office.oversight.centre.sql_days import DayNumber
from office.oversight.centre.steps import step_of
from office.oversight.centre.work_kinds import Shape, shape_of


def days_late(shape: Shape, today: date) -> ColumnElement[int]:
    """Return the SQL for how many days a case is, or was, past its original deadline."""
    end = case((shape.open, func.coalesce(shape.stopped_on, today)), else_=shape.done_on)
    return case((end > shape.due, DayNumber(end) - DayNumber(shape.due)), else_=0)


def days_overdue(shape: Shape, today: date) -> ColumnElement[int]:
    """Return the SQL for how many days an overdue case is past its present deadline."""
    return DayNumber(func.coalesce(shape.stopped_on, today)) - DayNumber(shape.owed_by)


def rows_of(
    figures: Figures, work: Work, wanted: Sequence[int], held: Period | None = None
) -> list[CaseRow]:
    """Return the cases with these ids in order, each with its body at the end of `held`."""
    shape, connection = shape_of(work, figures.today), figures.connection
    result = dict[int, CaseRow]()
    named = figures.body(work, held).label("body"), literal(work.value).label("work")
    rows = select(*_columns(work, figures.today), *named).select_from(shape.source)
    for portion in chunked(wanted):
        some = rows.where(shape.id.in_(portion))
        result |= {row.id: row for row in fetch_all(connection, ROW_TYPES.get(work, CaseRow), some)}
    return [result[id] for id in wanted if id in result]


def oldest(figures: Figures, work: Work, which: Select[Any], most: int) -> list[CaseRow]:
    """Return the `most` cases of a query whose original deadlines come first."""
    shape = shape_of(work, figures.today)
    ids = which.with_only_columns(shape.id).order_by(shape.due, shape.id).limit(most)
    return rows_of(figures, work, figures.connection.scalars(ids).all())


def _columns(work: Work, today: date) -> Iterator[ColumnElement[Any]]:
    """Yield the columns of a `CaseRow`, except `body` and `work`."""
    shape = shape_of(work, today)
    rule = category_conditions(shape, today)
    names = (name for name in shape._fields[2:] if name not in ("shared", "body", "overdue"))
    yield from (getattr(shape, name).label(name) for name in names)
    classes = ((shape.due.is_not(None) & rule[name], name.value) for name in CLASSES)
    yield case(*classes, (rule[Category.WAITING], Category.WAITING.value), else_="").label(
        "category"
    )
    yield from (days_late(shape, today).label("days_late"), step_of(work, today).label("step"))
    yield case((shape.overdue, days_overdue(shape, today)), else_=0).label("days_overdue")
    yield from MORE.get(work, ())
    if work is Work.TASKS:
        yield is_restricted().label("restricted")
