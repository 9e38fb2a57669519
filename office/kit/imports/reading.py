"""Reads a file's rows through a form, so that a cell is checked exactly as a typed field is.

All of this runs in a child process.
"""

from __future__ import annotations

import zlib
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import TYPE_CHECKING, Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from office.kit.forms import DateField, Field, Form
from office.kit.imports.draft import ROWS, TWICE, Draft, Record
from office.kit.tables.cells import as_date, as_text, written
from office.kit.tables.findings import Findings
from office.kit.tables.formats import open_file
from office.kit.tables.grid import Grid
from office.kit.tables.problems import Severity
from office.kit.tables.reader import read_tables
from office.kit.tables.schema import Schema

if TYPE_CHECKING:
    from office.kit.tables.rows import Row


class Reader(Struct, frozen=True):
    """`known` are the identities of the rows that the table has."""

    schema: Schema
    form: type[Form]
    language: str
    identity: Callable[[Mapping[str, Any]], str]
    known: set[str]

    def read(self, draft: Draft, content: bytes | None = None) -> Draft:
        """Return the draft as its decisions make it; a new one comes with its file."""
        if content is not None:
            opened = msgspec.msgpack.encode(open_file(content, draft.name))
            draft = replace(draft, grids=zlib.compress(opened))
        grids = msgspec.msgpack.decode(zlib.decompress(draft.grids), type=list[Grid])
        findings = Findings(self.schema, draft.decisions)
        rows = [row for block in read_tables(grids, findings) for row in block.rows if not row.why]
        self.schema.tables[ROWS].check_length(len(rows))
        records = {row.id: record for row in rows if (record := self._record(row))}
        problems = tuple(findings.problems)
        read = replace(draft, review=findings.review(), problems=problems, records=records)
        return read.without(draft.stored)

    def _record(self, row: Row) -> Record | None:
        if row.across and not row.corrected:
            row.leave_out("heading")
        if row.why or (values := self._values(row)) is None:
            return None
        identity = self.identity(values)
        double = identity in self.known
        self.known.add(identity)
        if double and not row.wanted:
            row.leave_out(TWICE)
            return None
        return Record(msgspec.json.encode(values).decode(), double)

    def _values(self, row: Row) -> dict[str, Any] | None:
        blank = _fields(self.form, self.language)
        form = self.form(self.language, {name: _typed(row, it) for name, it in blank.items()})
        form.validate()
        row.report_formulas()
        for name, field in form.fields.items():
            for error in field.errors:
                said = {"value": error.removesuffix("."), "suggestion": field.suggestion}
                row.report("office.import.cell_invalid", name, **said)
        return None if any(it.severity is Severity.ERROR for it in row.told) else form.data


@cache
def _fields(form: type[Form], language: str) -> dict[str, Field]:
    return form(language).fields


def _typed(row: Row, field: Field) -> str:
    value = row.value(field.name)
    if isinstance(field, DateField) and (day := as_date(value)[0]):
        return written(day)  # also from a day's serial number, or one with an hour
    if (said := as_text(value)[1]) == "office.import.cell_error":
        row.report(said, field.name, value=written(value))
    return "\n".join(row.lines(field.name))


def workbook(title: str, headings: Sequence[str], rows: Sequence[Sequence[str]]) -> bytes:
    from office.kit.export import Export, as_xlsx  # the hub never loads it

    return as_xlsx(Export(title, "", headings, rows))
