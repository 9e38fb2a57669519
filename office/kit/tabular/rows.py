"""An imported row, whose accessors parse fields and record problems.

`about` names a question's kind and its text.
"""

import re
from collections.abc import Callable
from datetime import date, time
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from office.kit.tabular import cells
from office.kit.tabular.findings import Findings, choices
from office.kit.tabular.problems import UNCLEAR_CELLS, Problem
from office.kit.tabular.review import KEEP, SKIP, Choice, Question, SeenRow
from office.kit.tabular.schema import Table

MOST_SHARED_QUESTIONS = 60  # of one kind


class Cell(Struct, frozen=True):
    value: object
    address: str = ""
    heading: str = ""
    merged: bool = False  # with the cell above
    formula: bool = False
    struck: bool = False


class Heading(NamedTuple):
    """A sheet's name, a title or a section's heading. An uncertain one may have ended above."""

    text: str
    is_certain: bool = True


class Row:
    """A row of one table, with the clerk's corrections; `why` says why it is left out."""

    def __init__(
        self,
        id: str,
        table: str,
        sheet: str,
        number: int,
        fields: dict[str, Cell],
        findings: Findings,
    ) -> None:
        self.id = self.whole_id = id  # `whole_id` names the row that this one is part of
        self.table = table
        self.sheet = sheet
        self.number = number
        self.fields = fields
        self.findings = findings
        self.problems: list[Problem] = []
        self.texts: list[str] = []  # every cell but its number, also of columns that aren't read
        self.remark = ""  # its "Ghi chú", which may qualify a status
        self.headings: tuple[Heading, ...] = ()  # outermost first
        self.across = False  # one text over several columns
        self.why = ""
        self.answer = findings.decisions.answers.get(id)
        self.corrected = findings.decisions.cells.get(id, {})
        for field, text in self.corrected.items():
            self.put(field, text)
        findings.rows.append(self)

    @property
    def rules(self) -> Table:
        return self.findings.schema.tables[self.table]

    @property
    def key_fields(self) -> list[str]:
        """The field that identifies a record, followed by the substitutes for required fields."""
        return [*self.rules.needed[:1], *self.rules.instead.values()]

    @property
    def key(self) -> str:
        return next(filter(None, map(self.written, self.key_fields)), "")

    @property
    def numbered(self) -> bool:
        """Whether the row has a number of its own, such as `3` or `2.1`."""
        return bool(re.fullmatch(r"\d[\d.,]*[a-z]?[.)/]?", self.written("order")))

    @property
    def wanted(self) -> bool:
        """Whether the clerk has said that this is a record."""
        return self.answer == KEEP or self.answer in self.findings.schema.tables

    def put(self, field: str, value: object) -> None:
        self.fields[field] = replace(self.fields.get(field, Cell(None)), value=value, formula=False)

    def fill(self, field: str, value: object) -> None:
        """Give a field a value that the row's surroundings imply, unless it has its own."""
        if value and not self.has(field):
            self.put(field, value)

    def leave_out(self, reason: str) -> None:
        """Exclude the row for a reason, unless the clerk wants it or it already has another."""
        if not self.wanted and self.why in ("", "by_hand"):
            self.why = reason

    def put_question(
        self, about: str, field: str, offered: tuple[Choice, ...], **values: str | int
    ) -> str:
        question = self._question(about, field, offered, values)
        return self.findings.put_question(replace(question, id=f"{self.id}.{about}"))

    def ask_once(
        self, shared: str, about: str, field: str, offered: tuple[Choice, ...], **values: str | int
    ) -> str:
        """Ask one question for all rows with the same `shared`, and return its answer or default.

        That is any key that these rows share. The question is shown at the first of them.
        Beyond `MOST_SHARED_QUESTIONS` keys, the default applies without asking.
        """
        asked_once = self.findings.asked_once.setdefault(about, set())
        if shared not in asked_once and len(asked_once) >= MOST_SHARED_QUESTIONS:
            return offered[0].value
        asked_once.add(shared)
        question = self._question(about, field, offered, values)
        return self.findings.put_question(replace(question, id=f"{shared}.{about}"))

    def doubt(self, reason: str, *answers: str, **values: str | int) -> str:
        """Ask whether this is a record at all, and return the answer. SKIP leaves the row out.

        The first of `answers` is the default. A row that the clerk has already kept is not asked
        about.
        """
        if self.wanted and self.answer not in answers:
            return self.table  # the clerk has already kept this row
        question = self._question(reason, self.key_fields[0], choices(*answers), values)
        answer = self.findings.put_question(question)
        if answer == SKIP:
            self.leave_out(reason)
        return answer

    def _question(
        self, about: str, field: str, offered: tuple[Choice, ...], values: dict[str, str | int]
    ) -> Question:
        return Question(
            id=self.id,
            key=f"office.ask.{about}",
            choices=offered,
            values={
                "value": cells.abbreviate_value(self.written(field) or " ".join(self.texts)),
                **values,
            },
            sheet=self.sheet,
            row=self.number,
            column=self.heading(field) if field else "",
            cell=self.fields.get(field, Cell(None)).address,
            at=self.id,
            field=field,
        )

    def seen(self) -> SeenRow:
        return SeenRow(
            id=self.id,
            sheet=self.sheet,
            row=self.number,
            table=self.table,
            cells={
                field: self.written(field) for field in self.fields if field in self.rules.columns
            },
            text=" · ".join(self.texts)[: cells.MAX_TEXT_LENGTH],
            why=self.why and f"office.left_out.{self.why}",
        )

    def report_formulas(self) -> None:
        """Report each cell that holds a formula, as an error if no result was saved."""
        for field, cell in self.fields.items():
            if field != "order" and cell.formula:
                empty = cell.value is None
                key = "office.import.formula_without_value" if empty else "office.import.formula"
                self.report(key, field, value=cells.abbreviate_value(cell.value))

    def report_untidy(self) -> None:
        untidy = [name for name, cell in self.fields.items() if cells.is_untidy(cell.value)]
        if untidy:
            columns = ", ".join(self.heading(name) for name in untidy)
            self.report("office.import.tidied", columns=columns)

    def heading(self, field: str) -> str:
        cell = self.fields.get(field)
        return (cell and cell.heading) or self.rules.heading_of(field)

    def report(self, key: str, field: str = "", **values: str | int) -> None:
        """Record a problem at one of this row's fields, ignoring duplicates."""
        cell = self.fields.get(field)
        problem = Problem(
            key=key,
            sheet=self.sheet,
            row=self.number,
            column=self.heading(field) if field else "",
            cell=cell.address if cell else "",
            values=values,
            at=self.id,
            field=field,
        )
        if self.number == 0 and cell:
            # A record written downwards has each field in a row of its own.
            row = int("0" + "".join(filter(str.isdigit, cell.address)))
            problem = replace(problem, row=row)
        if problem not in self.problems:
            self.problems.append(problem)
            self.findings.problems.append(problem)

    def is_unclear(self, field: str) -> bool:
        return any(
            problem.field == field and problem.key in UNCLEAR_CELLS for problem in self.problems
        )

    def has(self, field: str) -> bool:
        return self.value(field) not in (None, "")

    def value(self, field: str) -> object:
        """Return a field's value, tidied if it is a text, or None."""
        cell = self.fields.get(field)
        value = cell.value if cell else None
        return cells.tidy(value) if isinstance(value, str) else value

    def _read[T](self, field: str, parse: Callable[[object], tuple[T, str | None]]) -> T:
        value = self.value(field)
        parsed, problem = parse(value)
        if problem:
            self.report(problem, field, value=cells.abbreviate_value(value))
        return parsed

    def text(self, field: str) -> str:
        return self._read(field, cells.as_text)

    def written(self, field: str) -> str:
        """Return a field as text, without reporting problems."""
        return cells.format_value(self.value(field))

    def lines(self, field: str) -> list[str]:
        value = self.fields.get(field, Cell(None)).value
        lines = value.splitlines() if isinstance(value, str) else [self.written(field)]
        return list(filter(None, map(cells.tidy, lines)))

    def needed(self, field: str) -> str:
        """Return a required text, and report a problem if it is missing."""
        text = self.text(field)
        if not text and not self.has(field):
            self.report("office.import.missing", field)
        return text

    def whole(self, field: str) -> int | None:
        return self._read(field, cells.as_integer)

    def ordinal(self, field: str) -> int | None:
        """Parse the number of a group or draft from `3` or `Tổ số 3`."""
        return self._read(field, lambda value: cells.as_integer(value, inside=True))

    def date(self, field: str) -> date | None:
        return self._read(field, cells.as_date)

    def clock(self, field: str) -> time | None:
        return self._read(field, cells.as_time)

    def minutes(self, field: str) -> int | None:
        return self._read(field, cells.as_minutes)

    def year(self, field: str) -> int | None:
        return self._read(field, cells.as_year)

    def flag(self, field: str) -> bool:
        return self._read(field, cells.as_flag)
