"""The cases that the address of a list names, in the order that it asks for."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import func

from hub.meeting.base import Refused
from office.centre.links import EVER, NONE, link
from office.centre.periods import YEAR, Period, period_in
from office.centre.ratings import WORDS
from office.centre.rows import days_late, rows_of
from office.centre.rules import Klass, Work
from office.centre.steps import STEPS, step_of
from office.centre.works import shape_of
from office.kit.written import id_in, iso_day

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import ColumnElement, RowMapping, Select

    from office.centre.choosing import Choice

FILTERS = ("body", "commune", "step", "word", "before")
SORTS = ("late", "due", "newest", "body")
# Only open cases are listed for all periods at once; the others then for this year.
_OPEN = (Klass.OVERDUE, Klass.WAITING, Klass.OPEN)
_USUAL_SORTS = {Klass.RECEIVED: "newest"} | dict.fromkeys(
    (Klass.LATE, Klass.EXTENDED, Klass.OVERDUE, Klass.OPEN), "late"
)


class Leaf(NamedTuple):
    total: int
    at: int
    pages: int
    rows: Sequence[RowMapping]


class Selection:
    """Without a work and a class it is the overdue feedback of all times."""

    def __init__(self, choice: Choice, query: Mapping[str, str]) -> None:
        self.choice, self.figures, today = choice, choice.figures, choice.today
        try:
            self.work = Work(query.get("work") or Work.FEEDBACK)
            self.klass = Klass(query.get("klass") or Klass.OVERDUE)
        except ValueError:
            raise Refused("centre.no_list") from None
        typed = query.get("period") or EVER
        ever = None if self.klass in _OPEN else Period.around(today, YEAR)
        self.period = ever if typed == EVER else period_in(typed, today)
        self.filters = {it: query[it] for it in FILTERS if query.get(it)}
        self.sort = query["sort"] if query.get("sort") in SORTS else ""
        self.shape, self.step = shape_of(self.work, today), step_of(self.work, today)
        self._conditions = {name: self._condition(name, it) for name, it in self.filters.items()}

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
        same = (it for name, it in self._conditions.items() if name in ("body", "commune"))
        return self.figures.connection.scalar(due.where(*same)) or 0

    def count(self) -> int:
        return self.figures.connection.scalar(self.filtered(func.count())) or 0

    def rows(self, first: int, most: int) -> Sequence[RowMapping]:
        ids = self.filtered(self.shape.id).order_by(*self._ordered()).offset(first).limit(most)
        return rows_of(self.figures, self.work, ids)

    def page(self, typed: str, size: int) -> Leaf:
        """A page beyond the end is the last one."""
        pages = max(1, -(-(count := self.count()) // size))
        at = max(1, min(id_in(typed), pages))
        return Leaf(count, at, pages, self.rows((at - 1) * size, size))

    def _ordered(self) -> Sequence[ColumnElement[Any]]:
        it = self.shape
        orders: dict[str, Sequence[ColumnElement[Any]]] = {
            "late": (days_late(it, self.choice.today).desc(), it.due.nulls_last(), it.id),
            "due": (it.due.nulls_last(), it.id),
            "newest": (it.received_on.desc(), it.id.desc()),
            "body": (it.body + "", it.due.nulls_last(), it.id),
        }
        return orders[self.order]

    def _condition(self, name: str, typed: str) -> ColumnElement[bool]:
        it = self.shape
        if name == "body" and "\0" not in typed:
            return it.body == ("" if typed == NONE else typed)
        if name == "commune" and (typed == NONE or id_in(typed) in self.choice.places):
            return it.commune.is_(None) if typed == NONE else it.commune == id_in(typed)
        if name == "step" and typed in STEPS:
            return self.step == typed
        if name == "word" and typed in WORDS and self.work is Work.FEEDBACK:
            return WORDS[typed]
        if name == "before" and (day := iso_day(typed)):
            return it.due < date.fromisoformat(day)
        raise Refused("centre.no_list")
