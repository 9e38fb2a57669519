"""File attachments, which follow the read and write policies of their record."""

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Row, Table, select
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.changes import Change, Revision, change, history
from office.kit.database.records import Record, fetch_all
from office.kit.database.rows import primary_key_of
from office.kit.files.content import send_file
from office.kit.files.tables import (
    AttachedFile,
    StoredAttachment,
    StoredUpload,
    attachments,
    files,
    uploads,
)
from office.kit.files.upload_jobs import ReceivedFile, upload_job
from office.kit.files.uploads import start_upload
from office.kit.jobs import JobKind, Outcome
from office.kit.jobs.display import JobSummary, describe
from office.kit.jobs.tables import State, StoredJob, jobs
from office.kit.rights import Policy, actor_of, may, permitted
from office.kit.slice import Page

type AnyRow = Row[*tuple[Any, ...]]

MAX_ATTACHMENTS = 200  # per record
MAX_TICKS = 1000
RowFilter = Callable[["PageRequest"], "ColumnElement[bool]"]


class AttachmentPanel(Struct, frozen=True, kw_only=True):
    """The context of the `attachments` macro in `files/parts.html`."""

    page: str
    may_change: bool
    may_add: bool
    files: Sequence[AttachedFile]
    removed: Sequence[AttachedFile]
    unfinished: Sequence[StoredUpload]
    jobs: Sequence[JobSummary]

    @staticmethod
    def size(count: int) -> str:
        return f"{round(count / 2**20)} MB" if count >= 2**20 else f"{max(1, count >> 10)} KB"


class Attachments(Struct, frozen=True):
    """The attachments of a table whose rows have their pages at `<path>/<id>`."""

    table: Table
    path: str
    read: Policy
    write: Policy
    receive: JobKind | None = None  # an `upload_job` whose `keep` calls `attach_upload`
    narrow: RowFilter | None = None  # an extra condition that a policy cannot express
    takes: ColumnElement[bool] | None = None  # limits which rows accept new files

    def pages(self) -> list[Page]:
        path = f"{self.path}/{{id}}/files"
        return [
            Page(path, self.write.allowed, post=self._start_upload),
            Page(
                f"{path}/{{file}}",
                self.read.allowed,
                get=self._download,
                post=self._remove_or_restore,
            ),
        ]

    def panel(
        self, request: PageRequest, row: Record | AnyRow | Mapping[Any, Any]
    ) -> AttachmentPanel:
        """Build the attachment panel. The caller must check that the user may read the row."""
        key = primary_key_of(self.table).name
        id = row[key] if isinstance(row, Mapping) else getattr(row, key)
        page = f"{self.path}/{id}"
        may_change = may(actor_of(request), self.write, row)
        # Read jobs first, so that a file whose job ends meanwhile appears twice rather than not at
        # all.
        unfinished, pending_jobs = pending_uploads(request, f"{page}/files")
        query = select(attachments, files).join(files).where(_attached_to(self.table.name, id))
        rows = fetch_all(request.db, AttachedFile, query.order_by(attachments.c.id))
        return AttachmentPanel(
            page=page,
            may_change=may_change,
            may_add=may_change and self._accepts_files(request, id),
            files=[file for file in rows if not file.removed_at],
            removed=[file for file in rows if file.removed_at and may_change],
            unfinished=unfinished,
            jobs=pending_jobs,
        )

    def _accepts_files(self, request: PageRequest, id: object) -> bool:
        if self.takes is None:
            return True
        return bool(request.db.scalar(select(self.takes).where(primary_key_of(self.table) == id)))

    def _start_upload(self, request: PageRequest) -> Response:
        id = self._get_record_id(request, self.write)
        if not self._accepts_files(request, id):
            raise NotFound
        args = {"table": self.table.name, "id": id, "page": f"{self.path}/{id}"}
        if purpose := request.form.get("purpose"):
            args |= {"purpose": purpose[:20], "ticks": read_ticks(request)}
        return start_upload(request, self.receive or ATTACH, args)

    def _download(self, request: PageRequest) -> Response:
        attachment = self._get_attachment(request, self.read)
        if attachment.removed_at:
            raise NotFound
        return send_file(request, attachment.file, attachment.name)

    def _remove_or_restore(self, request: PageRequest) -> Response:
        attachment = self._get_attachment(request, self.write)
        removed_at = request.now if request.form.get("act") == "remove" else None
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.update(attachments, attachment.id, removed_at=removed_at)
        return request.redirect(f"{self.path}/{attachment.row_id}")

    def _get_record_id(self, request: PageRequest, policy: Policy) -> object:
        """Return the id of the row in the URL. Raise NotFound unless the policy permits the row."""
        allowed = permitted(actor_of(request), policy, self.table)
        if self.narrow:
            allowed &= self.narrow(request)
        row = _get_row(request, self.table, request.path["id"], allowed)
        return getattr(row, primary_key_of(self.table).name)

    def _get_attachment(self, request: PageRequest, policy: Policy) -> StoredAttachment:
        """Return the attachment in the URL. Raise NotFound unless the policy permits its row."""
        of_record = _attached_to(self.table.name, self._get_record_id(request, policy))
        row = _get_row(request, attachments, request.path["file"], of_record)
        return StoredAttachment.from_row(row)


def read_ticks(request: PageRequest) -> list[str]:
    """Return the values of the upload form's `tick` checkboxes, split at spaces and shortened."""
    words = " ".join(request.form_lists.get("tick", ())).split()
    return [word[:20] for word in words[:MAX_TICKS]]


def pending_uploads(
    request: PageRequest, action: str
) -> tuple[list[StoredUpload], list[JobSummary]]:
    conditions = uploads.c.owner == request.session.person, uploads.c.page == action
    pending = select(jobs).where(
        *conditions, jobs.c.id == uploads.c.job, jobs.c.state != State.DONE
    )
    pending_jobs = fetch_all(request.db, StoredJob, pending.order_by(jobs.c.id))
    incomplete = select(uploads).where(*conditions).filter_by(job=None)
    unfinished = fetch_all(request.db, StoredUpload, incomplete)
    return unfinished, [describe(request, job) for job in pending_jobs]


def attach(tx: Change, table: str, id: object, digest: str, name: str) -> None:
    """Attach a stored file to a row, unless it is already attached under this name."""
    query = select(attachments.c.file, attachments.c.name).filter_by(removed_at=None)
    existing = tx.connection.execute(query.where(_attached_to(table, id))).all()
    if (digest, name) in map(tuple, existing):
        return
    if len(existing) >= MAX_ATTACHMENTS:
        raise UserError("files.too_many_attached", limit=MAX_ATTACHMENTS)
    tx.insert(
        attachments, table_name=table, row_id=str(id), file=digest, name=name, added_at=tx.now
    )


def attachment_history(connection: Connection, table: Table, id: object) -> list[Revision]:
    """Return the revisions of a row's current and restorable attachments."""
    ids = connection.scalars(select(attachments.c.id).where(_attached_to(table.name, id))).all()
    return [
        revision
        for attachment_id in ids
        for revision in history(connection, attachments, attachment_id)
    ]


def attach_upload(tx: Change, file: ReceivedFile) -> Outcome:
    attach(tx, file.args["table"], file.args["id"], file.digest, file.name)
    row = {"table": file.args["table"], "row": file.args["id"]}
    return Outcome("files.attached", row, link=file.args["page"])


def _attached_to(table: str, id: object) -> ColumnElement[bool]:
    return (attachments.c.table_name == table) & (attachments.c.row_id == str(id))


def _get_row(request: PageRequest, table: Table, id: str, condition: ColumnElement[bool]) -> AnyRow:
    """Return the row with an id from the URL. A forbidden row is reported as not found."""
    key = primary_key_of(table)
    if re.fullmatch(r"\d{1,9}" if key.type.python_type is int else r"[\w.-]+", id):
        query = select(table).where(key == key.type.python_type(id), condition)
        if row := request.db.execute(query).first():
            return row
    raise NotFound


ATTACH = upload_job("files.attach", attach_upload)
