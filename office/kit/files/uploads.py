"""Uploads that any hub goes on with: parts lie in the store, the offset in the database."""

from __future__ import annotations

import secrets
from io import BytesIO
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
from starlette.responses import JSONResponse, PlainTextResponse

from db.engine import write
from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.download import safe_name
from office.kit.files.sealing import SEALED, key_for
from office.kit.files.store import CHUNK, PARTS, open_store, require_room, store_errors
from office.kit.files.tables import uploads
from office.kit.jobs import enqueue
from office.kit.registry import job_kinds

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.settings import Settings
    from hub.web.asking import Ask
    from office.kit.jobs import JobKind

    UploadRow = Row[*tuple[Any, ...]]

PATH = "/office/uploads/{upload}"
MOST_OPEN = 200  # for one person
MOST_PARTS = 10_000
STATUS = {
    "files.upload_gone": 404,
    "files.wrong_offset": 409,
    "files.too_large": 413,
    "files.too_long": 413,
    "files.missing": 503,
    "files.store_away": 503,
    "files.no_room": 507,
}


def start_upload(ask: Ask, then: JobKind, args: Mapping[str, object]) -> Response:
    """Answer the widget's form with the address to send the file to, or with why not.

    `then` comes from `upload_job`. The same file chosen again goes on where it stopped.
    """
    settings = ask.site.doors.settings
    try:
        file = _announced(ask)
        _require_room(settings, file["size"])
        with write(ask.site.office) as connection:
            same = select(uploads.c.id).filter_by(**file, job=None)
            new = {**file, "kind": then.name, "args": dict(args)}
            upload = connection.scalar(same) or _insert(connection, ask, new)
    except Refused as refusal:
        return refuse(ask, refusal)
    chunk = min(CHUNK, settings.upload_limit)
    return JSONResponse({"chunk": chunk}, 201, {"location": PATH.format(upload=upload)})


def refuse(ask: Ask, refusal: Refused) -> Response:
    """Answer a script with a sentence for the person."""
    words = text(ask.here.language, refusal.reason, **refusal.values)
    return PlainTextResponse(words, STATUS.get(refusal.reason, 400))


def own_upload(ask: Ask) -> UploadRow:
    """Return the upload of the address; somebody else's does not exist."""
    upload = ask.path["upload"]
    with ask.site.office.connect() as connection:
        own = select(uploads).filter_by(id=upload, owner=ask.session.person)
        found = connection.execute(own).first() if upload.isalnum() else None
    if found is None:
        raise Refused("files.upload_gone")
    return found


def append(ask: Ask, offset: int, content: bytes) -> int:
    """Add bytes at an offset and return the next one; the last byte starts the upload's job."""
    settings, upload, end = ask.site.doors.settings, own_upload(ask), offset + len(content)
    if offset != upload.received:
        raise Refused("files.wrong_offset")
    if end > upload.size or len(upload.parts) >= MOST_PARTS:
        raise Refused("files.too_long")
    if content:
        _require_room(settings, len(content))
        part = secrets.token_hex(4)  # two hubs that get the same offset never share a key
        if purpose := upload.args.get(SEALED):
            content = key_for(settings, purpose).seal(content)
        with store_errors():
            open_store(settings).put(part_key(upload.id, part), BytesIO(content))
        _advance(ask, upload, part, end)
    return end


def part_key(upload: str, part: str) -> str:
    return f"{PARTS}/{upload}-{part}"


def _advance(ask: Ask, upload: UploadRow, part: str, end: int) -> None:
    values = {"received": end, "parts": [*upload.parts, part], "updated_at": ask.now}
    unchanged = uploads.update().filter_by(id=upload.id, received=upload.received)
    with write(ask.site.office) as connection:
        if end == upload.size:
            args = {"upload": upload.id, "name": upload.name}
            values["job"] = enqueue(connection, job_kinds()[upload.kind], args, owner=upload.owner)
        if not connection.execute(unchanged.values(values)).rowcount:
            raise Refused("files.wrong_offset")


def _announced(ask: Ask) -> dict[str, Any]:
    size, limit = ask.form.get("size", "")[:20], ask.site.doors.settings.file_limit_mb
    if not size.isdecimal() or not int(size):
        raise Refused("files.empty")
    if int(size) > limit << 20:
        raise Refused("files.too_large", limit=limit)
    said = {field: safe_name(ask.form.get(field, "")) for field in ("name", "modified")}
    return {"owner": ask.session.person, "page": ask.here.path, "size": int(size), **said}


def _insert(connection: Connection, ask: Ask, values: dict[str, Any]) -> str:
    unfinished = select(uploads.c.id).filter_by(owner=ask.session.person, job=None)
    if len(connection.scalars(unfinished).all()) >= MOST_OPEN:
        raise Refused("files.too_many", limit=MOST_OPEN)
    upload = secrets.token_hex(16)
    when = {"address": ask.here.address, "updated_at": ask.now}
    connection.execute(uploads.insert().values(id=upload, **when, **values))
    return upload


def _require_room(settings: Settings, size: int) -> None:
    if not settings.s3_bucket:
        with store_errors():
            require_room(settings, settings.files_dir, size)
