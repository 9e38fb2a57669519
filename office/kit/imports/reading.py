"""Reads a file's rows through a form, so that a cell is checked exactly as a typed field is.

All of this runs in a child process.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Callable, Mapping, Sequence
from functools import cache, cached_property
from itertools import combinations
from typing import TYPE_CHECKING, Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from office.kit.forms import DateField, Field, Form, LongTextField
from office.kit.imports.draft import ROWS, TWICE, Draft, Record
from office.kit.tables.cells import as_date, as_text, shown, written
from office.kit.tables.findings import Findings
from office.kit.tables.formats import open_file
from office.kit.tables.grid import Grid
from office.kit.tables.names import is_person
from office.kit.tables.problems import Severity
from office.kit.tables.reader import read_tables
from office.kit.tables.review import KEEP, SKIP
from office.kit.tables.schema import Schema
from office.kit.tables.words import plain, split_marker

if TYPE_CHECKING:
    from office.kit.tables.blocks import Block
    from office.kit.tables.rows import Row

_SECTION = re.compile(r"([IVX]{1,5}|[A-E])\s?[.)/-]?")


class FormReader(Struct, frozen=True, dict=True):
    """Finds the rows and checks their cells; a subclass says which of them are new."""

    schema: Schema
    form: type[Form]
    language: str

    def read(self, draft: Draft, content: bytes | None = None) -> Draft:
        """Return the draft as its decisions make it; a new one comes with its file."""
        if content is not None:
            opened = msgspec.msgpack.encode(open_file(content, draft.name))
            draft = replace(draft, grids=zlib.compress(opened))
        grids = msgspec.msgpack.decode(zlib.decompress(draft.grids), type=list[Grid])
        findings = Findings(self.schema, draft.decisions)
        blocks = read_tables(grids, findings)
        self.arrange(blocks)
        rows = [row for block in blocks for row in block.rows if not row.why]
        self.schema.tables[ROWS].check_length(len(rows))
        records = self.records(rows)
        problems = tuple(findings.problems)
        read = replace(draft, review=findings.review(), problems=problems, records=records)
        return read.without(draft.stored)

    def arrange(self, blocks: list[Block]) -> None:
        """Deal with the headings between the rows."""
        for block in blocks:
            _set_headings_aside([row for row in block.rows if not row.why])

    def records(self, rows: list[Row]) -> dict[str, Record]:
        raise NotImplementedError

    def values(
        self, row: Row, is_there: Callable[[dict[str, Any]], bool] = lambda _: False
    ) -> dict[str, Any] | None:
        """A faulty row is not reported if `is_there` knows it by its good cells."""
        blank = _fields(self.form, self.language)
        form = self.form(self.language, {name: _typed(row, it) for name, it in blank.items()})
        form.validate()
        faulty = [name for name, it in form.fields.items() if it.errors]
        if faulty and is_there(form.data | dict.fromkeys(faulty, "")):
            return None
        row.report_formulas()
        for name, field in form.fields.items():
            for error in field.errors:
                said = {"value": error.removesuffix("."), "suggestion": field.suggestion}
                row.report("office.import.cell_invalid", name, **said)
            if row.has(name) and not field.errors and not isinstance(field, LongTextField):
                row.put(name, field.typed)  # the preview shows what will be stored
        return None if any(it.severity is Severity.ERROR for it in row.told) else form.data


class Reader(FormReader, frozen=True, dict=True):
    """`known` are the rows that the table has, by their identities, made of `named_by`."""

    identity: Callable[[Mapping[str, Any]], str]
    named_by: tuple[str, ...]
    known: dict[str, dict[str, Any]]

    def records(self, rows: list[Row]) -> dict[str, Record]:
        return {row.id: record for row in rows if (record := self._record(row))}

    def _record(self, row: Row) -> Record | None:
        if (values := self.values(row)) is None:
            return None
        identity = self.identity(values)
        double = identity in self.known
        if not double:
            self._ask_if_vague(row, identity)
            if not row.why:
                self._ask_if_alike(row, values)
        elif not row.wanted:
            row.leave_out(TWICE)
            self._report_differences(row, values, self.known[identity])
        if row.why:
            return None
        self.known.setdefault(identity, values)
        return Record(msgspec.json.encode(values).decode(), double)

    @cached_property
    def _vague(self) -> dict[str, dict[str, Any]]:
        """The table's rows by the identities they would have with details left blank."""
        details = self.named_by[1:]
        blanks = [it for size in range(len(details)) for it in combinations(details, size + 1)]
        return {
            self.identity(values | dict.fromkeys(blank)): values
            for values in self.known.values()
            for blank in blanks
        }

    def _ask_if_vague(self, row: Row, identity: str) -> None:
        """A file without a unit's first day most likely means the unit of that name."""
        if other := self._vague.get(identity):
            fields = _fields(self.form, self.language)
            said = (fields[name].format(other[name]) for name in self.named_by if other[name])
            row.doubt("vague", SKIP, KEEP, other=", ".join(said))

    @cached_property
    def _unmarked(self) -> dict[str, dict[str, Any]]:
        return {self._bare(values): values for values in self.known.values()}

    def _bare(self, values: Mapping[str, Any]) -> str:
        return self.identity({name: plain(written(it)) for name, it in values.items()})

    def _ask_if_alike(self, row: Row, values: dict[str, Any]) -> None:
        """`Ánh` is not `Anh`, but a name without any diacritic may be either."""
        other, key = self._unmarked.setdefault(self._bare(values), values), row.key_fields[0]
        if other is not values and any(str(it[key]).isascii() for it in (values, other)):
            row.doubt("alike", SKIP, KEEP, other=str(other[key]))

    def _report_differences(
        self, row: Row, values: Mapping[str, Any], stored: Mapping[str, Any]
    ) -> None:
        """An import changes no row, so say what news of one it leaves in the file."""
        for name, field in _fields(self.form, self.language).items():
            new, old = field.format(values[name]), field.format(stored[name])
            if row.has(name) and plain(new) != plain(old):
                row.report(
                    "office.import.cell_differs", name, value=shown(new), other=shown(old) or "–"
                )


def _set_headings_aside(rows: list[Row]) -> None:
    """Leave out the lines that part a list: `II. Các sở`, or asked about, `ĐẠI BIỂU MỜI`."""
    alone = [row for row in rows if len(row.texts) == 1 and not row.numbered]
    for row in rows:
        if row.across and not row.corrected:
            row.leave_out("heading")
    if len(alone) == len(rows):
        return  # a list of bare names
    for row in alone:
        if row.why or row.corrected or not row.key or is_person(row.key):
            continue
        if _SECTION.fullmatch(row.written("order") or split_marker(row.key)[0]):
            row.leave_out("heading")
        elif row.key.isupper() or row.key.endswith(":"):
            row.doubt("subheading", SKIP, KEEP)


@cache
def _fields(form: type[Form], language: str) -> dict[str, Field]:
    return form(language).fields


def _typed(row: Row, field: Field) -> str:
    value = row.value(field.name)
    if isinstance(field, DateField) and not isinstance(value, str) and (day := as_date(value)[0]):
        return written(day)  # also from a day's serial number, or one with an hour
    if (said := as_text(value)[1]) == "office.import.cell_error":
        row.report(said, field.name, value=written(value))
    return "\n".join(row.lines(field.name))


def workbook(title: str, headings: Sequence[str], rows: Sequence[Sequence[str]]) -> bytes:
    from office.kit.export import Export, as_xlsx  # the hub never loads it

    return as_xlsx(Export(title, "", headings, rows))
