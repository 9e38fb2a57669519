"""A year of a register with the decree's columns, as PDF or XLSX, made by a job."""

import io
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import batched
from typing import TYPE_CHECKING

from sqlalchemy import ColumnElement, Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.database.records import Record
from office.kit.files.content import save_file
from office.kit.jobs import Job, Outcome, enqueue
from office.kit.lists import Exporter, chosen_ids
from office.kit.lists.exporter import BATCH_SIZE, ExportArgs
from office.papers.registers.books import paper_mark, path_of, year_of

if TYPE_CHECKING:
    from office.kit.export import Value


@dataclass(frozen=True, kw_only=True)
class Printer[RecordT: Record](Exporter):
    """Exports a year of a register.

    `lines` turns the table's records into records with a field for each printed column. It gets the
    ids of those that match `hidden`, and leaves out their text.
    """

    widths: tuple[int, ...]  # shares of the line
    record: type[RecordT]
    hidden: Callable[[PageRequest], ColumnElement[bool]]
    lines: Callable[[Connection, list[RecordT], set[int], str], Sequence[Record]]

    def start(self, request: PageRequest) -> Response:
        selection, year = self.listing.selection(request.form.get("query", "")), year_of(request)
        table, hidden = self.listing.table, self.hidden(request)
        visible = (table.c.year == year) & ~hidden if selection.words else table.c.year == year
        ids = chosen_ids(request.db, request, self.listing, visible)
        withheld = tuple(request.db.scalars(select(table.c.id).where(visible, hidden)))
        args = ExportArgs(
            ids=tuple(reversed(ids)),
            table=str(table.name),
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
        from office.papers.registers.book_pdf import as_pdf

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
        """Yield the cells of each exported entry, loading them in batches."""
        table, ids, hidden = self.listing.table, job.args.ids, set(job.args.hidden)
        for batch in batched(ids, BATCH_SIZE, strict=False):
            with job.office.connect() as connection:
                rows = connection.execute(select(table).where(table.c.id.in_(batch)))
                records = {row.id: self.record.from_row(row) for row in rows}
                ordered = [records[id] for id in batch if id in records]
                lines = self.lines(connection, ordered, hidden, job.args.language)
            yield from ([getattr(line, column.name) for column in self.columns] for line in lines)
