"""The cases that the address of a list names, in the order that it asks for."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import func

from hub.meeting.base import UserError
from office.centre.links import EVER, NONE, link
from office.centre.periods import YEAR, Period, parse_period
from office.centre.ratings import WORDS
from office.centre.rows import days_late, rows_of
from office.centre.rules import Klass, Work
from office.centre.steps import STEPS, step_of
from office.centre.work_kinds import shape_of
from office.kit.formats import parse_id, to_iso_date

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import ColumnElement, RowMapping, Select

    from office.centre.filters import Choice

FILTERS = ("body", "commune", "step", "word", "before")
SORTS = ("late", "due", "newest", "body")
# Only open cases are listed for all periods at once; the others then for this year.
_OPEN = (Klass.OVERDUE, Klass.WAITING, Klass.OPEN)
_USUAL_SORTS = {Klass.RECEIVED: "newest"} | dict.fromkeys(
    (Klass.LATE, Klass.EXTENDED, Klass.OVERDUE, Klass.OPEN), "late"
)


class Selection:
    """Without a work and a class it is the overdue feedback of all times."""

    def __init__(self, choice: Choice, query: Mapping[str, str]) -> None:
        self.choice, self.figures, today = choice, choice.figures, choice.today
        try:
            self.work = Work(query.get("work") or Work.FEEDBACK)
            self.klass = Klass(query.get("klass") or Klass.OVERDUE)
        except ValueError:
            raise UserError("centre.no_list") from None
        raw_value = query.get("period") or EVER
        ever = None if self.klass in _OPEN else Period.around(today, YEAR)
        self.period = ever if raw_value == EVER else parse_period(raw_value, today)
        self.filters = {value: query[value] for value in FILTERS if query.get(value)}
        self.sort = query["sort"] if query.get("sort") in SORTS else ""
        self.shape, self.step = shape_of(self.work, today), step_of(self.work, today)
        self._conditions = {
            name: self._condition(name, value) for name, value in self.filters.items()
        }

    @property
    def order(self) -> str:
        return self.sort or _USUAL_SORTS.get(self.klass, "due")

    def link(self, path: str, **changed: object) -> str:
        own = {"work": self.work, "period": self.period or EVER, "klass": self.klass}
        narrowed = {"scope": self.choice.scope, **self.filters, "sort": self.sort}
        return link(path, **own | narrowed | changed)

    def unfiltered(self, *what: Any) -> Select[Any]:
        return self.figures.cases(self.work, self.period, self.klass, *what)

    def filtered(self, *what: Any) -> Select[Any]:
        return self.unfiltered(*what).where(*self._conditions.values())

    def whole(self) -> int:
        """Return the denominator: what is due in the period, or else what is open at all."""
        klass = Klass.DUE if self.period else Klass.OPEN
        due = self.figures.cases(self.work, self.period, klass, func.count())
        same = (
            condition for name, condition in self._conditions.items() if name in ("body", "commune")
        )
        return self.figures.connection.scalar(due.where(*same)) or 0

    def count(self) -> int:
        return self.figures.connection.scalar(self.filtered(func.count())) or 0

    def rows(self, first: int, most: int) -> Sequence[RowMapping]:
        ids = self.filtered(self.shape.id).order_by(*self._ordered()).offset(first).limit(most)
        return rows_of(self.figures, self.work, ids)

    def _ordered(self) -> Sequence[ColumnElement[Any]]:
        shape = self.shape
        orders: dict[str, Sequence[ColumnElement[Any]]] = {
            "late": (days_late(shape, self.choice.today).desc(), shape.due.nulls_last(), shape.id),
            "due": (shape.due.nulls_last(), shape.id),
            "newest": (shape.received_on.desc(), shape.id.desc()),
            "body": (shape.body + "", shape.due.nulls_last(), shape.id),
        }
        return orders[self.order]

    def _condition(self, name: str, raw_value: str) -> ColumnElement[bool]:
        shape = self.shape
        if name == "body" and "\0" not in raw_value:
            return shape.body == ("" if raw_value == NONE else raw_value)
        if name == "commune" and (raw_value == NONE or parse_id(raw_value) in self.choice.places):
            return (
                shape.commune.is_(None)
                if raw_value == NONE
                else shape.commune == parse_id(raw_value)
            )
        if name == "step" and raw_value in STEPS:
            return self.step == raw_value
        if name == "word" and raw_value in WORDS and self.work is Work.FEEDBACK:
            return WORDS[raw_value]
        if name == "before" and (day := to_iso_date(raw_value)):
            return shape.due < date.fromisoformat(day)
        raise UserError("centre.no_list")
