"""A year of a register with the decree's columns, as PDF or XLSX, made by a job."""

from __future__ import annotations

import io
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from office.kit.acts import run_idempotent
from office.kit.files.content import save_file
from office.kit.jobs import Outcome, enqueue
from office.kit.lists import Exporter, chosen_ids
from office.kit.lists.exporter import BATCH_SIZE, ExportArgs
from office.registers.books import paper_mark, path_of, year_of

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.export import Value
    from office.kit.jobs import Job

    Line = Mapping[Any, Any]


@dataclass(frozen=True, kw_only=True)
class Printer(Exporter):
    """`lines` gives rows their values by column, less the words of those that are `hidden`."""

    widths: tuple[int, ...]  # shares of the line
    hidden: Callable[[PageRequest], ColumnElement[bool]]
    lines: Callable[[Connection, list[Line], set[int], str], list[Line]]

    def start(self, request: PageRequest) -> Response:
        selection, year = self.listing.selection(request.form.get("query", "")), year_of(request)
        table, hidden = self.listing.table, self.hidden(request)
        visible = (table.c.year == year) & ~hidden if selection.words else table.c.year == year
        with request.site.office.connect() as connection:
            ids = chosen_ids(connection, request, self.listing, visible)
            withheld = tuple(connection.scalars(select(table.c.id).where(visible, hidden)))
        args = ExportArgs(
            ids=tuple(reversed(ids)),
            format="XLSX" if request.form.get("export") == "xlsx" else "PDF",
            language=request.user.language,
            note=" · ".join(filter(None, (*self._notes(request, selection), paper_mark(request)))),
            year=year,
            hidden=withheld,
        )
        run_idempotent(
            request, lambda tx: enqueue(tx.connection, self.job, args, owner=request.session.person)
        )
        return request.redirect(f"{path_of(request, self.listing.path, year)}?{selection.query()}")

    def _make(self, job: Job[ExportArgs]) -> Outcome:
        from office.kit.export import Export, as_xlsx  # the hub never loads these
        from office.registers.book_pdf import as_pdf

        t, kind = partial(text, job.args.language), job.args.format
        title, headings = t(self.title, year=job.args.year), self.columns
        book = Export(
            title, job.args.note, [t(column.label) for column in headings], [*self._rows(job)]
        )
        content = as_xlsx(book) if kind == "XLSX" else as_pdf(book, self.widths, job)
        digest = save_file(job.office, job.settings, io.BytesIO(content), job.now)
        result: dict[str, str | int] = {"name": f"{title}.{kind.lower()}", "digest": digest}
        return Outcome("parts.exported", result, f"{self.page.path}?job={job.id}", is_file=True)

    def _rows(self, job: Job[ExportArgs]) -> Iterator[list[Value]]:
        table, ids, hidden = self.listing.table, job.args.ids, set(job.args.hidden)
        for at in range(0, len(ids), BATCH_SIZE):
            some = ids[at : at + BATCH_SIZE]
            with job.office.connect() as connection:
                result = connection.execute(select(table).where(table.c.id.in_(some))).mappings()
                rows = {row["id"]: row for row in result}
                ordered: list[Line] = [rows[id] for id in some if id in rows]
                lines = self.lines(connection, ordered, hidden, job.args.language)
            yield from ([line[column.name] for column in self.columns] for line in lines)
