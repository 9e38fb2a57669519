"""Export a list's selected or filtered rows as XLSX or DOCX, in a job."""

import io
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import batched
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.files.content import save_file, send_file
from office.kit.formats import format_number
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.tables import State, jobs
from office.kit.lists.page import MAX_FORM_FIELDS, chosen_ids, parse_ids
from office.kit.rights import Policy, actor_of, permitted
from office.kit.slice import Page

if TYPE_CHECKING:
    from office.kit.export import Value
    from office.kit.lists.listing import ListColumn, Listing, Selection

BATCH_SIZE = 500


class ExportArgs(Struct, frozen=True):
    ids: tuple[int, ...]
    format: str
    language: str
    note: str
    table: str = ""  # of the rows, by which an erasure finds the export
    count: str = ""  # for the job's title
    year: int = 0  # of a register
    hidden: tuple[int, ...] = ()  # rows of a register that are printed without their words


@dataclass(frozen=True)
class Exporter:
    """Exports a list. A slice registers its `page` and `job`.

    `name`, which names the job, and `title` are catalogue keys.
    """

    name: str
    title: str
    listing: Listing
    columns: tuple[ListColumn, ...]
    read: Policy
    # Adds the cells that are computed from the current date.
    on_day: Callable[[Mapping[Any, Any], date], Mapping[Any, Any]] = lambda row, _: row

    @property
    def job(self) -> JobKind[ExportArgs]:
        return JobKind(self.name, self._make, args=ExportArgs)

    @property
    def page(self) -> Page:
        path = f"{self.listing.path}/export"
        return Page(
            path, self.read.allowed, get=self._download, post=self.start, fields=MAX_FORM_FIELDS
        )

    def start(self, request: PageRequest) -> Response:
        selection = self.listing.selection(request.form.get("query", ""))
        language = request.user.language
        visible = permitted(actor_of(request), self.read, self.listing.table)
        ids = chosen_ids(request.db, request, self.listing, visible)
        args = ExportArgs(
            ids=tuple(ids),
            table=str(self.listing.table.name),
            count=format_number(language, len(ids)),
            format="DOCX" if request.form.get("export") == "docx" else "XLSX",
            language=language,
            note=" · ".join(self._notes(request, selection)),
        )
        run_idempotent(
            request, lambda tx: enqueue(tx.connection, self.job, args, owner=request.session.person)
        )
        return request.redirect(f"{self.listing.path}?{selection.query(page=selection.page)}")

    def _notes(self, request: PageRequest, selection: Selection) -> Iterator[str]:
        if council := request.site.council():
            yield council
        yield text(
            request.user.language, "parts.as_of", time=f"{localtime(request.now):%H:%M %d/%m/%Y}"
        )
        if selection.words:
            yield f"“{selection.words}”"
        for column in self.listing.filters:
            if column.name in selection.filters:
                yield self.listing.describe(column, selection, request.user.language)

    def _make(self, job: Job[ExportArgs]) -> Outcome:
        from office.kit.export import Export, as_docx, as_xlsx  # the hub never loads these

        language = job.args.language
        kind = job.args.format
        headings = [
            text(language, key)
            for key in ("parts.order", *(column.label for column in self.columns))
        ]
        rows = [[position, *row] for position, row in enumerate(self._rows(job), 1)]
        export = Export(text(language, self.title), job.args.note, headings, rows)
        content = as_docx(export) if kind == "DOCX" else as_xlsx(export)
        digest = save_file(job.office, job.settings, io.BytesIO(content), job.now)
        name = f"{export.title} {localtime(job.now):%d-%m-%Y}.{kind.lower()}"
        link = f"{self.page.path}?job={job.id}"
        return Outcome("parts.exported", {"name": name, "digest": digest}, link, is_file=True)

    def _rows(self, job: Job[ExportArgs]) -> Iterator[list[Value]]:
        table = self.listing.table
        ids = job.args.ids
        language = job.args.language
        today = localtime(job.now).date()
        for number, batch in enumerate(batched(ids, BATCH_SIZE, strict=False)):
            job.progress(number * BATCH_SIZE, 2 * len(ids))  # writing the file is the other half
            with job.office.connect() as connection:
                result = connection.execute(select(table).where(table.c.id.in_(batch))).mappings()
                rows = {
                    row["id"]: self.on_day(row, today)
                    for row in self._prepare(job, connection, result.all())
                }
            for row in filter(None, map(rows.get, batch)):
                cells = ((column, row[column.name]) for column in self.columns)
                yield [
                    column.show(value, language) if column.choices else value
                    for column, value in cells
                ]

    def _prepare(
        self, job: Job, connection: Connection, rows: Sequence[Mapping[Any, Any]]
    ) -> Sequence[Mapping[Any, Any]]:
        return rows

    def _download(self, request: PageRequest) -> Response:
        outcomes = select(jobs.c.outcome).where(
            jobs.c.id.in_(parse_ids([request.query.get("job", "")]))
        )
        query = outcomes.filter_by(kind=self.name, owner=request.session.person, state=State.DONE)
        outcome = request.db.scalar(query)
        if outcome is None:
            raise UserError("parts.export_gone")
        return send_file(request, outcome["values"]["digest"], outcome["values"]["name"])
