"""Supporting files that are sent in one request with a form.

Unlike resumable uploads, this works for people who have a secret link instead of an account.
"""

import io
from collections.abc import Iterable

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Table, func, select
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.download import MEDIA_TYPES, safe_name
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.files.attachments import attach
from office.kit.files.content import save_file, send_file
from office.kit.files.file_types import detect_type, with_extension
from office.kit.files.quota import require_quota
from office.kit.files.store import require_disk_space
from office.kit.files.tables import AttachedFile, attachments, files
from office.kit.formats import parse_id

MAX_FILES = 40  # per row, including removed files, which still use space
IMAGE_TYPES = tuple(name for name, kind in MEDIA_TYPES.items() if kind.startswith("image/"))
StoredFiles = list[tuple[str, str]]  # digest and name


class Evidence(Struct, frozen=True):
    """The supporting files of one table's rows. The caller must check permissions."""

    table: Table

    def of(self, connection: Connection, ids: Iterable[int]) -> list[AttachedFile]:
        query = select(attachments, files).join(files).filter(attachments.c.removed_at.is_(None))
        query = query.where(self._attached_to(ids)).order_by(attachments.c.id)
        return fetch_all(connection, AttachedFile, query)

    def keep_uploads(self, request: PageRequest, id: int) -> tuple[StoredFiles, UserError | None]:
        """Store a form's files of supported types. Call it outside a change.

        Return the stored files, and an error naming the rejected ones, if any.
        """
        uploads = [
            (upload, detect_type(io.BytesIO(upload.content)))
            for upload in request.uploads
            if upload.name
        ]
        if not uploads:
            return [], None
        accepted = [(upload, type) for upload, type in uploads if type]
        settings = request.site.auth.settings
        count = request.db.execute(select(func.count()).where(self._attached_to([id]))).scalar_one()
        if count + len(accepted) > MAX_FILES:
            raise UserError("files.too_many_attached", limit=MAX_FILES)
        size = sum(len(upload.content) for upload, _ in accepted)
        require_disk_space(settings, settings.data_dir, size)
        if accepted:  # a report without files is never refused
            require_quota(settings, size)
        stored = []
        for upload, type in accepted:
            content = io.BytesIO(upload.content)
            digest = save_file(request.site.office, settings, content, request.now)
            stored.append((digest, safe_name(with_extension(upload.name, type))))
        rejected = [safe_name(upload.name) for upload, type in uploads if not type]
        names = "”, “".join(rejected[:MAX_FILES])
        return stored, UserError("files.unfit_file", name=names) if names else None

    def amend(self, tx: Change, id: int, added: StoredFiles, removed: str) -> None:
        """Detach the file whose digest is `removed`, and attach the `added` files."""
        for attachment in self.of(tx.connection, [id]):
            if attachment.file == removed:
                tx.update(attachments, attachment.id, removed_at=tx.now)
        for digest, name in added:
            attach(tx, self.table.name, id, digest, name)

    def send(self, request: PageRequest, ids: Iterable[int]) -> Response:
        """Respond with the URL's `{file}` if it belongs to one of these rows."""
        rows = self.of(request.db, ids)
        return send_attachment(request, rows)

    def _attached_to(self, ids: Iterable[int]) -> ColumnElement[bool]:
        same_table = attachments.c.table_name == self.table.name
        return same_table & attachments.c.row_id.in_(map(str, ids))


def send_attachment(request: PageRequest, rows: Iterable[AttachedFile]) -> Response:
    """Respond with the URL's `{file}` if it is one of these attachments."""
    for attachment in rows:
        if attachment.id == parse_id(request.path["file"]):
            return send_file(
                request, attachment.file, attachment.name, inline=attachment.type in IMAGE_TYPES
            )
    raise NotFound
