"""The chosen or filtered rows of a list as XLSX or DOCX, made by a job for whoever asked."""

from __future__ import annotations

import io
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.files.content import save_file, send_file
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.tables import State, jobs
from office.kit.lists.page import FIELDS, chosen_ids, ids_in
from office.kit.rights import Policy, actor_of, permitted
from office.kit.slice import Page
from office.kit.written import number

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping
    from datetime import date

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.export import Value
    from office.kit.lists.listing import ListColumn, Listing, Selection

AT_ONCE = 500


@dataclass(frozen=True)
class Exporter:
    """A slice registers its `page` and its `job`. `name`, the job's, and `title` are keys."""

    name: str
    title: str
    listing: Listing
    columns: tuple[ListColumn, ...]
    read: Policy
    # A row as it stands on a day, where a cell is computed.
    on_day: Callable[[Mapping[Any, Any], date], Mapping[Any, Any]] = lambda row, _: row

    @property
    def job(self) -> JobKind:
        return JobKind(self.name, self._make)

    @property
    def page(self) -> Page:
        path = f"{self.listing.path}/export"
        return Page(path, self.read.allowed, self._send, self.start, FIELDS)

    def start(self, ask: Ask) -> Response:
        selection, language = self.listing.selection(ask.form.get("query", "")), ask.here.language
        visible = permitted(actor_of(ask), self.read, self.listing.table)
        with ask.site.office.connect() as connection:
            ids = chosen_ids(connection, ask, self.listing, visible)
        args = {
            "ids": ids,
            "count": number(language, len(ids)),
            "format": "DOCX" if ask.form.get("export") == "docx" else "XLSX",
            "language": language,
            "note": " · ".join(self._notes(ask, selection)),
        }
        act_once(ask, lambda c: enqueue(c.connection, self.job, args, owner=ask.session.person))
        return ask.go(f"{self.listing.path}?{selection.query(page=selection.page)}")

    def _notes(self, ask: Ask, selection: Selection) -> Iterator[str]:
        if council := ask.site.council():
            yield council
        yield text(ask.here.language, "parts.as_of", time=f"{hall_time(ask.now):%H:%M %d/%m/%Y}")
        if selection.words:
            yield f"“{selection.words}”"
        for column in self.listing.filters:
            if column.name in selection.filters:
                yield self.listing.describe(column, selection, ask.here.language)

    def _make(self, job: Job) -> Outcome:
        from office.kit.export import Export, as_docx, as_xlsx  # the hub never loads these

        language, kind = job.args["language"], job.args["format"]
        headings = [text(language, it) for it in ("parts.order", *(c.label for c in self.columns))]
        rows = [[at, *row] for at, row in enumerate(self._rows(job), 1)]
        export = Export(text(language, self.title), job.args["note"], headings, rows)
        content = as_docx(export) if kind == "DOCX" else as_xlsx(export)
        digest = save_file(job.office, job.settings, io.BytesIO(content), job.now)
        name = f"{export.title} {hall_time(job.now):%d-%m-%Y}.{kind.lower()}"
        link = f"{self.page.path}?job={job.id}"
        return Outcome("parts.exported", {"name": name, "digest": digest}, link, is_file=True)

    def _rows(self, job: Job) -> Iterator[list[Value]]:
        table, ids, language = self.listing.table, job.args["ids"], job.args["language"]
        today = hall_time(job.now).date()
        for at in range(0, len(ids), AT_ONCE):
            job.progress(at, 2 * len(ids))  # writing the file is the other half
            some = ids[at : at + AT_ONCE]
            with job.office.connect() as connection:
                found = connection.execute(select(table).where(table.c.id.in_(some))).mappings()
                rows = {row["id"]: self.on_day(row, today) for row in found}
            for row in filter(None, map(rows.get, some)):
                cells = ((it, row[it.name]) for it in self.columns)
                yield [it.show(value, language) if it.choices else value for it, value in cells]

    def _send(self, ask: Ask) -> Response:
        named = select(jobs.c.outcome).where(jobs.c.id.in_(ids_in([ask.query.get("job", "")])))
        own = named.filter_by(kind=self.name, owner=ask.session.person, state=State.DONE)
        with ask.site.office.connect() as connection:
            outcome = connection.scalar(own)
        if outcome is None:
            raise Refused("parts.export_gone")
        return send_file(ask, outcome["values"]["digest"], outcome["values"]["name"])
