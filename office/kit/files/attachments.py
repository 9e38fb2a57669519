"""Files on a record's page: whoever may read the record reads them, whoever may change it adds."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Table, select

from hub.meeting.base import Refused
from office.kit.changes import change, history
from office.kit.database.rows import key_of
from office.kit.files.content import send_file
from office.kit.files.receiving import Received, upload_job
from office.kit.files.tables import attachments, files, uploads
from office.kit.files.uploads import start_upload
from office.kit.jobs import JobKind, Outcome
from office.kit.jobs.tables import State, jobs
from office.kit.jobs.telling import ShownJob, describe
from office.kit.rights import Policy, actor_of, may, permitted
from office.kit.slice import Page

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision

    AnyRow = Row[*tuple[Any, ...]]

MOST = 200  # on one record
Narrow = Callable[["Ask"], "ColumnElement[bool]"]


class Panel(Struct, frozen=True, kw_only=True):
    """What the macro `attachments` of `files/parts.html` draws."""

    page: str
    may_change: bool
    may_add: bool
    files: Sequence[AnyRow]
    removed: Sequence[AnyRow]
    unfinished: Sequence[AnyRow]
    jobs: Sequence[ShownJob]

    @staticmethod
    def size(count: int) -> str:
        return f"{round(count / 2**20)} MB" if count >= 2**20 else f"{max(1, count >> 10)} KB"


class Attachments(Struct, frozen=True):
    """The attachments of a table whose rows have their pages at `<path>/<id>`."""

    table: Table
    path: str
    read: Policy
    write: Policy
    receive: JobKind | None = None  # an `upload_job` whose `keep` calls `keep_attached`
    narrow: Narrow | None = None  # what no policy can say
    takes: ColumnElement[bool] | None = None  # the rows that take new files, if not all

    def pages(self) -> list[Page]:
        path = f"{self.path}/{{id}}/files"
        return [
            Page(path, self.write.allowed, post=self._start),
            Page(f"{path}/{{file}}", self.read.allowed, get=self._send, post=self._change),
        ]

    def panel(self, ask: Ask, row: AnyRow | RowMapping) -> Panel:
        """Return what to show of a row that the visitor may read."""
        id = getattr(row, "_mapping", row)[key_of(self.table).name]
        page, may_change = f"{self.path}/{id}", may(actor_of(ask), self.write, row)
        # Jobs first: one that ends meanwhile is then shown twice for a moment, not never.
        unfinished, arriving = on_the_way(ask, f"{page}/files")
        attached = select(attachments, files).join(files).where(_of(self.table.name, id))
        with ask.site.office.connect() as connection:
            found = connection.execute(attached.order_by(attachments.c.id)).all()
        return Panel(
            page=page,
            may_change=may_change,
            may_add=may_change and self._takes(ask, id),
            files=[one for one in found if not one.removed_at],
            removed=[one for one in found if one.removed_at and may_change],
            unfinished=unfinished,
            jobs=arriving,
        )

    def _takes(self, ask: Ask, id: object) -> bool:
        if self.takes is None:
            return True
        with ask.site.office.connect() as connection:
            return bool(connection.scalar(select(self.takes).where(key_of(self.table) == id)))

    def _start(self, ask: Ask) -> Response:
        id = self._record(ask, self.write)
        if not self._takes(ask, id):
            raise Refused("doors.no_page")
        args = {"table": self.table.name, "id": id, "page": f"{self.path}/{id}"}
        return start_upload(ask, self.receive or ATTACH, args)

    def _send(self, ask: Ask) -> Response:
        found = self._attachment(ask, self.read)
        if found.removed_at:
            raise Refused("doors.no_page")
        return send_file(ask, found.file, found.name)

    def _change(self, ask: Ask) -> Response:
        found = self._attachment(ask, self.write)
        removed_at = ask.now if ask.form.get("act") == "remove" else None
        with change(ask.site.office, ask.by, ask.now) as c:
            c.update(attachments, found.id, removed_at=removed_at)
        return ask.go(f"{self.path}/{found.row_id}")

    def _record(self, ask: Ask, policy: Policy) -> object:
        allowed = permitted(actor_of(ask), policy, self.table)
        allowed = allowed & self.narrow(ask) if self.narrow else allowed
        return getattr(_row(ask, self.table, ask.path["id"], allowed), key_of(self.table).name)

    def _attachment(self, ask: Ask, policy: Policy) -> AnyRow:
        of_record = _of(self.table.name, self._record(ask, policy))
        return _row(ask, attachments, ask.path["file"], of_record)


def on_the_way(ask: Ask, action: str) -> tuple[Sequence[AnyRow], list[ShownJob]]:
    """Return the visitor's unfinished uploads to a page, and the jobs of those that came whole."""
    mine = uploads.c.owner == ask.session.person, uploads.c.page == action
    pending = select(jobs).where(*mine, jobs.c.id == uploads.c.job, jobs.c.state != State.DONE)
    with ask.site.office.connect() as connection:
        arriving = connection.execute(pending.order_by(jobs.c.id)).all()
        unfinished = connection.execute(select(uploads).where(*mine).filter_by(job=None)).all()
    return unfinished, [describe(ask, job) for job in arriving]


def attach(c: Change, table: str, id: object, digest: str, name: str) -> None:
    """Attach a saved file to a row, unless it has the same under the same name."""
    held = select(attachments.c.file, attachments.c.name).filter_by(removed_at=None)
    there = c.connection.execute(held.where(_of(table, id))).all()
    if (digest, name) in map(tuple, there):
        return
    if len(there) >= MOST:
        raise Refused("files.too_many_attached", limit=MOST)
    c.insert(attachments, table_name=table, row_id=str(id), file=digest, name=name, added_at=c.now)


def attachment_history(connection: Connection, table: Table, id: object) -> list[Revision]:
    """Return when the files that a row still has, or can get back, were attached and removed."""
    ids = connection.scalars(select(attachments.c.id).where(_of(table.name, id))).all()
    return [revision for one in ids for revision in history(connection, attachments, one)]


def keep_attached(c: Change, file: Received) -> Outcome:
    attach(c, file.args["table"], file.args["id"], file.digest, file.name)
    return Outcome("files.attached", link=file.args["page"])


def _of(table: str, id: object) -> ColumnElement[bool]:
    return (attachments.c.table_name == table) & (attachments.c.row_id == str(id))


def _row(ask: Ask, table: Table, id: str, condition: ColumnElement[bool]) -> AnyRow:
    """Return a row by the id in an address; one that is not for the visitor does not exist."""
    key = key_of(table)
    if re.fullmatch(r"\d{1,9}" if key.type.python_type is int else r"[\w.-]+", id):
        with ask.site.office.connect() as connection:
            wanted = select(table).where(key == key.type.python_type(id), condition)
            if row := connection.execute(wanted).first():
                return row
    raise Refused("doors.no_page")


ATTACH = upload_job("files.attach", keep_attached)
