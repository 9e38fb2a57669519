"""Hold parsed uploads in the live database until they are imported or discarded.

Any hub can serve the next request, including one that started after the upload.

The live database is the hub's own, not the office's. A session here is a user's sign-in.
"""

import secrets
import zlib

import msgspec
from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, delete, insert, select, update

from db.engine import write
from db.uploads import upload
from hub.auth.service import MINUTE
from hub.errors import UserError
from hub.web.requests import PageRequest

RETENTION = 30 * MINUTE
MAX_UPLOADS = 20
MAX_BYTES = 4 * 2**20  # compressed; a province's session needs a hundredth of this
COMPRESSION_LEVEL = 1


class ParsedUpload[Content](Struct, frozen=True):
    name: str
    read: Content


class ParsedUploads[Content]:
    """Temporary uploads of one kind: one per signed-in session, and twenty in total."""

    def __init__(self, kind: str, content_type: type[Content], kept_for: int = RETENTION) -> None:
        self._kind = kind
        self._retention = kept_for
        self._decode = msgspec.msgpack.Decoder(content_type).decode

    def add(self, request: PageRequest, name: str, content: Content) -> str:
        """Store a parsed file in place of this session's previous one, and return its id."""
        row = {
            "id": secrets.token_urlsafe(16),
            "kind": self._kind,
            "session": request.session.id,
            "name": name[:200],
            **self._pack(request, content),
        }
        with write(request.site.auth.engine) as connection:
            self._evict(connection, request)
            connection.execute(insert(upload).values(row))
        return str(row["id"])

    def update(self, request: PageRequest, content: Content) -> None:
        """Replace the content of the upload named in the URL, and renew its expiry."""
        statement = (
            update(upload).where(self._is_requested(request)).values(self._pack(request, content))
        )
        with write(request.site.auth.engine) as connection:
            connection.execute(statement)

    def find(self, request: PageRequest) -> ParsedUpload[Content]:
        """Return the upload named in the URL. Another session's upload is reported as gone."""
        with request.site.auth.engine.connect() as connection:
            row = connection.execute(
                select(upload.c.name, upload.c.read).where(self._is_requested(request))
            ).one_or_none()
        try:
            if row is not None:
                return ParsedUpload(row.name, self._decode(zlib.decompress(row.read)))
        except msgspec.DecodeError, zlib.error:
            pass  # written by a hub of another version
        raise UserError("office.upload_gone")

    def delete(self, request: PageRequest) -> None:
        with write(request.site.auth.engine) as connection:
            connection.execute(delete(upload).where(upload.c.id == request.path.get("upload", "")))

    def _is_requested(self, request: PageRequest) -> ColumnElement[bool]:
        condition = (upload.c.id == request.path.get("upload", "")) & (upload.c.kind == self._kind)
        return (
            condition
            & (upload.c.session == request.session.id)
            & (upload.c.expires_at >= request.now)
        )

    def _pack(self, request: PageRequest, content: Content) -> dict[str, object]:
        """Return the columns for compressed content and its expiry. Refuse too large content."""
        packed = zlib.compress(msgspec.msgpack.encode(content), COMPRESSION_LEVEL)
        if len(packed) > MAX_BYTES:
            raise UserError("office.upload_too_large")
        return {"read": packed, "expires_at": request.now + self._retention}

    def _evict(self, connection: Connection, request: PageRequest) -> None:
        same_kind = upload.c.kind == self._kind
        latest = select(upload.c.id).where(same_kind).order_by(upload.c.expires_at.desc())
        connection.execute(delete(upload).where(upload.c.expires_at < request.now))
        connection.execute(delete(upload).where(same_kind, upload.c.session == request.session.id))
        connection.execute(
            delete(upload).where(
                same_kind, upload.c.id.not_in(latest.limit(MAX_UPLOADS - 1).scalar_subquery())
            )
        )
