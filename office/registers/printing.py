"""A year of a register with the decree's columns, as PDF or XLSX, made by a job."""

from __future__ import annotations

import io
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from office.kit.acts import act_once
from office.kit.files.content import save_file
from office.kit.jobs import Outcome, enqueue
from office.kit.lists import Exporter, chosen_ids
from office.kit.lists.exporting import AT_ONCE
from office.registers.books import paper_mark, path_of, year_of

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.export import Value
    from office.kit.jobs import Job

    Line = Mapping[Any, Any]


@dataclass(frozen=True, kw_only=True)
class Printer(Exporter):
    """`lines` gives rows their values by column, less the words of those that are `hidden`."""

    widths: tuple[int, ...]  # shares of the line
    hidden: Callable[[Ask], ColumnElement[bool]]
    lines: Callable[[Connection, list[Line], set[int], str], list[Line]]

    def start(self, ask: Ask) -> Response:
        selection, year = self.listing.selection(ask.form.get("query", "")), year_of(ask)
        table, hidden = self.listing.table, self.hidden(ask)
        visible = (table.c.year == year) & ~hidden if selection.words else table.c.year == year
        with ask.site.office.connect() as connection:
            ids = chosen_ids(connection, ask, self.listing, visible)
            withheld = list(connection.scalars(select(table.c.id).where(visible, hidden)))
        args = {"ids": ids[::-1], "hidden": withheld, "year": year, "language": ask.here.language}
        args["format"] = "XLSX" if ask.form.get("export") == "xlsx" else "PDF"
        args["note"] = " · ".join(filter(None, (*self._notes(ask, selection), paper_mark(ask))))
        act_once(ask, lambda c: enqueue(c.connection, self.job, args, owner=ask.session.person))
        return ask.go(f"{path_of(ask, self.listing.path, year)}?{selection.query()}")

    def _make(self, job: Job) -> Outcome:
        from office.kit.export import Export, as_xlsx  # the hub never loads these
        from office.registers.book_pdf import as_pdf

        say, kind = partial(text, job.args["language"]), job.args["format"]
        title, headings = say(self.title, year=job.args["year"]), self.columns
        book = Export(
            title, job.args["note"], [say(it.label) for it in headings], [*self._rows(job)]
        )
        content = as_xlsx(book) if kind == "XLSX" else as_pdf(book, self.widths, job)
        digest = save_file(job.office, job.settings, io.BytesIO(content), job.now)
        made: dict[str, str | int] = {"name": f"{title}.{kind.lower()}", "digest": digest}
        return Outcome("parts.exported", made, f"{self.page.path}?job={job.id}", is_file=True)

    def _rows(self, job: Job) -> Iterator[list[Value]]:
        table, ids, hidden = self.listing.table, job.args["ids"], set(job.args["hidden"])
        for at in range(0, len(ids), AT_ONCE):
            some = ids[at : at + AT_ONCE]
            with job.office.connect() as connection:
                found = connection.execute(select(table).where(table.c.id.in_(some))).mappings()
                rows = {row["id"]: row for row in found}
                ordered: list[Line] = [rows[id] for id in some if id in rows]
                lines = self.lines(connection, ordered, hidden, job.args["language"])
            yield from ([line[it.name] for it in self.columns] for line in lines)
