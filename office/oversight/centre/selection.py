"""Selects the cases that a list's URL names, in the order that it asks for.

`held` is the period at whose end each case's body is taken. The filter `step` is the action that a
case waits for, and `word` is its reporter's verdict.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, func, literal, select, union_all

from hub.errors import UserError
from office.kit.formats import parse_id, to_iso_date
from office.oversight.centre.case_rows import CaseRow
from office.oversight.centre.filters import PageScope
from office.oversight.centre.links import ALL_WORK, EVER, NONE, link
from office.oversight.centre.periods import YEAR, Period, parse_period
from office.oversight.centre.ratings import WORDS
from office.oversight.centre.rows import days_late, days_overdue, rows_of
from office.oversight.centre.rules import Category, Work
from office.oversight.centre.steps import STEPS, step_of
from office.oversight.centre.work_kinds import shape_of

FILTERS = ("body", "commune", "step", "word", "before")
SORTS = ("late", "due", "newest", "body")
# Only open cases are listed for all periods at once; the others then for this year.
_OPEN = (Category.OVERDUE, Category.MISSED, Category.WAITING, Category.OPEN)
_USUAL_SORTS = {Category.RECEIVED: "newest"} | dict.fromkeys(
    (Category.LATE, Category.EXTENDED, Category.MISSED, Category.OVERDUE, Category.OPEN), "late"
)


class Selection:
    """The cases of a list. By default they are the overdue feedback of all periods."""

    def __init__(self, choice: PageScope, query: Mapping[str, str]) -> None:
        self.choice, self.figures, today = choice, choice.figures, choice.today
        try:
            self.work = query.get("work") or Work.FEEDBACK
            self.works = self.figures.works if self.work == ALL_WORK else [Work(self.work)]
            self.category = Category(query.get("klass") or Category.OVERDUE)
        except ValueError:
            raise UserError("centre.no_list") from None
        raw_value = query.get("period") or EVER
        ever = None if self.category in _OPEN else Period.around(today, YEAR)
        self.period = ever if raw_value == EVER else parse_period(raw_value, today)
        self.filters = {value: query[value] for value in FILTERS if query.get(value)}
        self.sort = query["sort"] if query.get("sort") in SORTS else ""
        self.held = self.period or (
            parse_period(query["held"], today) if query.get("held") else None
        )
        self._conditions = {
            work: {name: self._condition(work, name, value) for name, value in self.filters.items()}
            for work in self.works
        }

    @property
    def order(self) -> str:
        return self.sort or _USUAL_SORTS.get(self.category, "due")

    def link(self, path: str, **changed: object) -> str:
        basic = {"work": self.work, "period": self.period or EVER, "klass": self.category}
        narrowed = {"scope": self.choice.scope, **self.filters, "sort": self.sort}
        held = {"held": "" if self.period else self.held}
        return link(path, **basic | narrowed | held | changed)

    def unfiltered(self, work: Work, *what: Any) -> Select[Any]:
        return self.figures.cases(work, self.period, self.category, *what, held=self.held)

    def filtered(self, work: Work, *what: Any) -> Select[Any]:
        return self.unfiltered(work, *what).where(*self._conditions[work].values())

    def whole(self) -> int:
        """Return the denominator: what is due in the period, or else what is open at all."""
        category = Category.DUE if self.period else Category.OPEN
        return sum(
            self._number(
                self.figures.cases(work, self.period, category, func.count(), held=self.held).where(
                    *(conditions[name] for name in ("body", "commune") if name in conditions)
                )
            )
            for work, conditions in self._conditions.items()
        )

    def count(self) -> int:
        return sum(self._number(self.filtered(work, func.count())) for work in self.works)

    def longest(self) -> int:
        """Return the most days that one of the cases is late."""
        late = {work: self._days(work) for work in self.works}
        return max(
            (self._number(self.filtered(work, func.max(late[work]))) for work in late), default=0
        )

    def rows(self, first: int, most: int) -> Sequence[CaseRow]:
        """Return one page of cases. The ids are found first, so only that page is worked out."""
        if not self.works:
            return []
        cases = union_all(*map(self._sortable, self.works)).subquery().c
        orders: dict[str, Sequence[ColumnElement[Any]]] = {
            "late": (cases.late.desc(), cases.due.nulls_last(), cases.id),
            "due": (cases.due.nulls_last(), cases.id),
            "newest": (cases.received_on.desc(), cases.id.desc()),
            "body": (cases.body + "", cases.due.nulls_last(), cases.id),
        }
        query = select(cases.work, cases.id).order_by(*orders[self.order], cases.work)
        page = self.figures.connection.execute(query.offset(first).limit(most)).all()
        found = {
            (work.value, row.id): row
            for work in self.works
            for row in rows_of(self.figures, work, [id for of, id in page if of == work], self.held)
        }
        return [found[work, id] for work, id in page if (work, id) in found]

    def body(self, work: Work) -> ColumnElement[str]:
        return self.figures.body(work, self.held, self.category)

    def _days(self, work: Work) -> ColumnElement[int]:
        """Return by how many days a case is overdue, or in other lists past its first deadline."""
        count = days_overdue if self.category is Category.OVERDUE else days_late
        return count(shape_of(work, self.choice.today), self.choice.today)

    def _number(self, query: Select[Any]) -> int:
        return self.figures.connection.scalar(query) or 0

    def _sortable(self, work: Work) -> Select[Any]:
        shape = shape_of(work, self.choice.today)
        columns: dict[str, ColumnElement[Any]] = {
            "work": literal(work.value),
            "id": shape.id,
            "late": self._days(work),
            "due": shape.due,
            "received_on": shape.received_on,
            "body": self.body(work),
        }
        return self.filtered(work, *(column.label(name) for name, column in columns.items()))

    def _condition(self, work: Work, name: str, raw_value: str) -> ColumnElement[bool]:
        shape = shape_of(work, self.choice.today)
        if name == "body" and "\0" not in raw_value:
            return self.body(work) == ("" if raw_value == NONE else raw_value)
        if name == "commune" and (raw_value == NONE or parse_id(raw_value) in self.choice.places):
            return (
                shape.commune.is_(None)
                if raw_value == NONE
                else shape.commune == parse_id(raw_value)
            )
        if name == "step" and raw_value in STEPS:
            return step_of(work, self.choice.today) == raw_value
        if name == "word" and raw_value in WORDS and work is Work.FEEDBACK:
            return WORDS[raw_value]
        if name == "before" and (day := to_iso_date(raw_value)):
            return shape.due < date.fromisoformat(day)
        raise UserError("centre.no_list")
