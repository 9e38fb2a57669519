"""Files that prove what a row says. They come with its form, so a link needs no account."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Table, func, select

from hub.meeting.base import Refused
from hub.web.download import MEDIA_TYPES, safe_name
from office.kit.files.attachments import attach
from office.kit.files.content import save_file, send_file
from office.kit.files.sniffing import name_for, type_of
from office.kit.files.store import require_room
from office.kit.files.tables import attachments, files
from office.kit.written import id_in

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

MOST = 40  # for one row, the removed ones included: they still take room
PICTURES = tuple(name for name, kind in MEDIA_TYPES.items() if kind.startswith("image/"))
Kept = list[tuple[str, str]]  # digest and name


class Evidence(Struct, frozen=True):
    """The evidence of one table's rows. The caller checks the rights."""

    table: Table

    def of(self, connection: Connection, ids: Iterable[int]) -> list[Row[Any]]:
        """Return the attachments of some rows, with their size and type."""
        found = select(attachments, files).join(files).filter(attachments.c.removed_at.is_(None))
        return list(connection.execute(found.where(self._of(ids)).order_by(attachments.c.id)))

    def keep_uploads(self, ask: Ask, id: int) -> tuple[Kept, Refused | None]:
        """Store the fit files of a form, outside any change. The refusal names the others."""
        chosen = [(one, type_of(io.BytesIO(one.content))) for one in ask.uploads if one.name]
        if not chosen:
            return [], None
        fit, settings = [(one, type) for one, type in chosen if type], ask.site.doors.settings
        with ask.site.office.connect() as connection:
            held = connection.execute(select(func.count()).where(self._of([id]))).scalar_one()
        if held + len(fit) > MOST:
            raise Refused("files.too_many_attached", limit=MOST)
        require_room(settings, settings.data_dir, sum(len(one.content) for one, _ in fit))
        kept = [
            (
                save_file(ask.site.office, settings, io.BytesIO(one.content), ask.now),
                safe_name(name_for(one.name, type)),
            )
            for one, type in fit
        ]
        unfit = "”, “".join([safe_name(one.name) for one, type in chosen if not type][:MOST])
        return kept, Refused("files.unfit_file", name=unfit) if unfit else None

    def amend(self, c: Change, id: int, added: Kept, removed: str) -> None:
        """Take the file with the digest `removed` from a row, and attach the new ones."""
        for one in self.of(c.connection, [id]):
            if one.file == removed:
                c.update(attachments, one.id, removed_at=c.now)
        for digest, name in added:
            attach(c, self.table.name, id, digest, name)

    def send(self, ask: Ask, ids: Iterable[int]) -> Response:
        """Answer with the `{file}` of the address, if it belongs to one of these rows."""
        with ask.site.office.connect() as connection:
            found = self.of(connection, ids)
        return send_among(ask, found)

    def _of(self, ids: Iterable[int]) -> ColumnElement[bool]:
        own = attachments.c.table_name == self.table.name
        return own & attachments.c.row_id.in_(map(str, ids))


def send_among(ask: Ask, found: Iterable[Row[Any]]) -> Response:
    """Answer with the `{file}` of the address, if it is one of these attachments."""
    for one in found:
        if one.id == id_in(ask.path["file"]):
            return send_file(ask, one.file, one.name, inline=one.type in PICTURES)
    raise Refused("doors.no_page")
