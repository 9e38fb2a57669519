"""Validate a file's rows with a form, so that cells follow the same rules as typed input.

This module runs in a child process.
"""

import re
import zlib
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import cache, cached_property
from itertools import combinations
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from hub.catalogue import LANGUAGES, text
from office.kit.forms import DateField, Field, Form, LongTextField
from office.kit.imports.deadlines import settle_deadline
from office.kit.imports.draft import DUPLICATE, FINISHED, ROWS, ImportDraft, ImportRecord
from office.kit.imports.remarks import read_remarks
from office.kit.imports.surroundings import exclude_state_headings, follow_headings
from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import abbreviate_value, as_date, as_text, format_value
from office.kit.tabular.date_columns import resolve_date_order
from office.kit.tabular.findings import Findings
from office.kit.tabular.formats import open_file
from office.kit.tabular.grid import Grid
from office.kit.tabular.names import is_person, names_several
from office.kit.tabular.problems import UNCLEAR_CELLS, Problem, Severity
from office.kit.tabular.reader import read_tables
from office.kit.tabular.review import KEEP, SKIP
from office.kit.tabular.rows import Row
from office.kit.tabular.schema import Schema
from office.kit.tabular.words import normalize_text, split_marker

_SECTION = re.compile(r"([IVX]{1,5}|[A-E])\s?[.)/-]?")


class FormReader(Struct, frozen=True, dict=True):
    """Finds a file's rows and validates their cells. Subclasses decide which rows are new."""

    schema: Schema
    form: type[Form]
    language: str

    def read(self, draft: ImportDraft, content: bytes | None = None) -> ImportDraft:
        """Parse the draft with its current decisions. Pass `content` for a new draft."""
        if content is not None:
            encoded = msgspec.msgpack.encode(self.open(content, draft.name))
            draft = replace(draft, grids=zlib.compress(encoded))
        grids = msgspec.msgpack.decode(zlib.decompress(draft.grids), type=list[Grid])
        findings = Findings(self.schema, draft.decisions)
        blocks = read_tables(grids, findings)
        for block in blocks:
            read_remarks(block)
        self.arrange(blocks)
        resolve_date_order(blocks, self.date_fields())
        for block in blocks:
            _report_shifted(block)
        rows = [row for block in blocks for row in block.rows if not row.why]
        self.schema.tables[ROWS].check_length(len(rows))
        records = self.records(rows)
        left_out = {row.id for row in findings.rows if row.why}
        problems = tuple(
            problem
            for problem in findings.problems
            if not (problem.at in left_out and _is_about_storing(problem))
        )
        parsed = replace(draft, review=findings.review(), problems=problems, records=records)
        return parsed.without(draft.stored)

    def open(self, content: bytes, name: str) -> Sequence[Grid]:
        return open_file(content, name)

    def date_fields(self) -> Sequence[str]:
        fields = _fields(self.form, self.language)
        return [name for name, field in fields.items() if isinstance(field, DateField)]

    def arrange(self, blocks: list[Block]) -> None:
        """Leave out the section headings between the rows, and give each row its headings."""
        for block in blocks:
            _exclude_headings([row for row in block.rows if not row.why])
            exclude_state_headings(block)
        follow_headings(blocks)

    def records(self, rows: list[Row]) -> dict[str, ImportRecord]:
        """Return the rows to store, by their ids. Each subclass implements this."""
        raise NotImplementedError

    def values(
        self, row: Row, is_there: Callable[[dict[str, Any]], bool] = lambda _: False
    ) -> dict[str, Any] | None:
        """Return a row's values, or report its errors and return None.

        Errors are not reported if `is_there` recognizes the row by its valid cells.
        """
        fields = _fields(self.form, self.language)
        for name, field in fields.items():
            if (field.deadline or name == "due") and (day := settle_deadline(row, name)):
                row.put(name, day)
        form = self.form(
            self.language, {name: _cell_text(row, field) for name, field in fields.items()}
        )
        form.validate()
        faulty = [name for name, field in form.fields.items() if field.errors]
        if faulty and is_there(form.data | dict.fromkeys(faulty, "")):
            return None
        row.report_formulas()
        for name, field in form.fields.items():
            if row.is_unclear(name):
                continue  # keep the cell as it is in the file
            for error in field.errors:
                details = {"value": error.removesuffix("."), "suggestion": field.suggestion}
                row.report("office.import.cell_invalid", name, **details)
            if row.has(name) and not field.errors and not isinstance(field, LongTextField):
                row.put(name, field.typed)  # the preview shows what will be stored
        has_errors = any(problem.severity is Severity.ERROR for problem in row.problems)
        return None if has_errors else form.data


def reject(row: Row, field: str, language: str, key: str) -> None:
    message = text(language, key).removesuffix(".")
    row.report("office.import.cell_invalid", field, value=message, suggestion="")


def reject_future(row: Row, days: Mapping[str, date | None], today: date, language: str) -> bool:
    """Report an error for each of these days that lies after today. Return whether any does.

    The days are those of something that has already been done.
    """
    ahead = [field for field, day in days.items() if day and day > today]
    for field in ahead:
        reject(row, field, language, "parts.day_to_come")
    return bool(ahead)


def leave_out_finished(row: Row, field: str, language: str) -> None:
    """Leave out a row whose work has ended.

    If the user wants to keep the row, report that only open work can be imported.
    """
    by_heading = any(
        problem.key == "office.import.from_heading" and problem.field == field
        for problem in row.problems
    )
    row.leave_out(f"heading_{FINISHED}" if by_heading else FINISHED)
    if not row.why:
        reject(row, field, language, "parts.only_open")


def build_columns(form: type[Form]) -> dict[str, tuple[str, ...]]:
    fields = _fields(form, LANGUAGES[0])
    return {"order": ("STT", "TT", "Số TT", "Số thứ tự", "No.")} | {
        name: tuple(text(language, field.key) for language in LANGUAGES)
        for name, field in fields.items()
    }


class Reader(FormReader, frozen=True, dict=True):
    """Detects duplicates by identity.

    `known` maps identities to stored rows. `named_by` lists the fields that make up an identity.
    """

    identity: Callable[[Mapping[str, Any]], str]
    named_by: tuple[str, ...]
    known: dict[str, dict[str, Any]]

    def records(self, rows: list[Row]) -> dict[str, ImportRecord]:
        return {row.id: record for row in rows if (record := self._record(row))}

    def _record(self, row: Row) -> ImportRecord | None:
        """Return a row's record, or None if it is invalid or left out as a duplicate.

        A duplicate that the user has chosen to keep is marked as forced.
        """
        if names_several(row.lines("name")):
            name = abbreviate_value(row.written("name"))
            row.report("office.import.several_names", "name", value=name)
        if (values := self.values(row)) is None:
            return None
        identity = self.identity(values)
        is_duplicate = identity in self.known
        if not is_duplicate:
            self._check_partial_match(row, identity)
            if not row.why:
                self._check_folded_match(row, values)
        elif not row.wanted:
            row.leave_out(DUPLICATE)
            self._report_differences(row, values, self.known[identity])
        if row.why:
            return None
        self.known.setdefault(identity, values)
        return ImportRecord(msgspec.json.encode(values).decode(), is_duplicate)

    @cached_property
    def _by_partial_identity(self) -> dict[str, dict[str, Any]]:
        """Stored rows by each identity they would have with secondary fields left blank."""
        details = self.named_by[1:]
        blanks = [
            names for size in range(len(details)) for names in combinations(details, size + 1)
        ]
        return {
            self.identity(values | dict.fromkeys(blank)): values
            for values in self.known.values()
            for blank in blanks
        }

    def _check_partial_match(self, row: Row, identity: str) -> None:
        """Ask about a row that matches a stored one except for blanks, such as a start date."""
        if other := self._by_partial_identity.get(identity):
            fields = _fields(self.form, self.language)
            details = (fields[name].format(other[name]) for name in self.named_by if other[name])
            row.doubt("vague", SKIP, KEEP, other=", ".join(details))

    @cached_property
    def _by_folded_identity(self) -> dict[str, dict[str, Any]]:
        return {self._folded_identity(values): values for values in self.known.values()}

    def _folded_identity(self, values: Mapping[str, Any]) -> str:
        return self.identity(
            {name: normalize_text(format_value(value)) for name, value in values.items()}
        )

    def _check_folded_match(self, row: Row, values: dict[str, Any]) -> None:
        """Ask about a match without diacritics: `Anh` may or may not mean `Ánh`."""
        other = self._by_folded_identity.setdefault(self._folded_identity(values), values)
        key = row.key_fields[0]
        if other is not values and any(
            str(candidate[key]).isascii() for candidate in (values, other)
        ):
            row.doubt("alike", SKIP, KEEP, other=str(other[key]))

    def _report_differences(
        self, row: Row, values: Mapping[str, Any], stored: Mapping[str, Any]
    ) -> None:
        """Report where a duplicate differs from the stored row, since imports never update."""
        for name, field in _fields(self.form, self.language).items():
            new = field.format(values[name])
            old = field.format(stored[name])
            if row.has(name) and normalize_text(new) != normalize_text(old):
                row.report(
                    "office.import.cell_differs",
                    name,
                    value=abbreviate_value(new),
                    other=abbreviate_value(old) or "–",
                )


def _is_about_storing(problem: Problem) -> bool:
    return problem.key in UNCLEAR_CELLS or problem.key.endswith("day_assumed")


def _report_shifted(block: Block) -> None:
    """Report rows in which an unquoted comma has shifted text into the following columns."""
    last = max((column for column, heading in block.headings.items() if heading), default=-1)
    if last < 0 or last + 1 in block.fields or last + 1 not in block.headings:
        return
    for row in block.rows:
        texts = block.sheet.texts(row.number)
        split = any(
            text[0].islower() and " " in text for column, text in texts.items() if column <= last
        )
        if last + 1 in texts and split and not (row.why or row.corrected):
            row.report("office.import.cells_shifted", row.key_fields[0])


def _exclude_headings(rows: list[Row]) -> None:
    """Exclude section headings such as `II. Các sở`, and ask about ones like `ĐẠI BIỂU MỜI`."""
    single_cell_rows = [row for row in rows if len(row.texts) == 1 and not row.numbered]
    for row in rows:
        if row.across and not row.corrected:
            row.leave_out("heading")
    if len(single_cell_rows) == len(rows):
        return  # a list of bare names
    for row in single_cell_rows:
        title = row.key or row.texts[0]  # often in the first column, whatever that holds
        if row.why or row.corrected or is_person(title):
            continue
        markers = row.written("order"), split_marker(title)[0]
        if any(map(_SECTION.fullmatch, markers)):
            row.leave_out("heading")
        elif row.key.isupper() or row.key.endswith(":"):
            row.doubt("subheading", SKIP, KEEP)


@cache
def _fields(form: type[Form], language: str) -> dict[str, Field]:
    return form(language).fields


def _cell_text(row: Row, field: Field) -> str:
    """Return a cell as the text that a user would type into the form's field."""
    value = row.value(field.name)
    if isinstance(field, DateField) and not isinstance(value, str) and (day := as_date(value)[0]):
        return format_value(day)  # also from a day's serial number, or one with an hour
    if (problem_key := as_text(value)[1]) == "office.import.cell_error":
        row.report(problem_key, field.name, value=format_value(value))
    return "\n".join(row.lines(field.name))


def build_workbook(title: str, headings: Sequence[str], rows: Sequence[Sequence[str]]) -> bytes:
    from office.kit.export import Export, as_xlsx  # the hub never loads it

    return as_xlsx(Export(title, "", headings, rows))
