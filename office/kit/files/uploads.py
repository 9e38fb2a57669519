"""Uploads that any hub can resume: the parts are in the store, and the offset in the database."""

import secrets
from collections.abc import Mapping
from io import BytesIO
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import JSONResponse, PlainTextResponse, Response

from db.engine import write
from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from hub.web.download import safe_name
from hub.web.requests import PageRequest
from office.kit.database.records import fetch_all, fetch_first
from office.kit.files.encryption import SEALED, key_for
from office.kit.files.quota import require_quota
from office.kit.files.store import CHUNK_SIZE, PARTS, open_store, require_disk_space, store_errors
from office.kit.files.tables import StoredUpload, uploads
from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.args import UploadArgs
from office.kit.registry import job_kinds

PATH = "/office/uploads/{upload}"
MAX_OPEN_UPLOADS = 200  # per user
MAX_PARTS = 10_000
ERROR_STATUS = {
    "files.upload_gone": 404,
    "files.wrong_offset": 409,
    "files.too_large": 413,
    "files.too_long": 413,
    "files.missing": 503,
    "files.store_away": 503,
    "files.no_room": 507,
    "files.over_quota": 507,
}


def start_upload(
    request: PageRequest,
    job_kind: JobKind[UploadArgs],
    args: Mapping[str, object],
    *,
    limit_mb: int = 0,
) -> Response:
    """Respond to the upload widget with the URL to send the file to, or with an error.

    `job_kind` comes from `upload_job`. Choosing the same file again resumes its upload.
    `limit_mb` replaces the setting `file_limit_mb`.
    """
    settings = request.site.auth.settings
    try:
        file = _parse_file_info(request, limit_mb or settings.file_limit_mb)
        _require_space(settings, file["size"])
        with write(request.site.office) as connection:
            begun = fetch_all(connection, StoredUpload, select(uploads).filter_by(**file, job=None))
            # An earlier attempt is resumed only if the same boxes are ticked.
            same = [row.id for row in begun if row.args.get("ticks") == args.get("ticks")]
            values = {**file, "kind": job_kind.name, "args": dict(args)}
            upload_id = same[0] if same else _insert(connection, request, values)
    except UserError as error:
        return error_response(request, error)
    chunk = min(CHUNK_SIZE, settings.upload_limit)
    return JSONResponse({"chunk": chunk}, 201, {"location": PATH.format(upload=upload_id)})


def error_response(request: PageRequest, error: UserError) -> Response:
    message = text(request.user.language, error.reason, **error.values)
    return PlainTextResponse(message, ERROR_STATUS.get(error.reason, 400))


def get_upload(request: PageRequest) -> StoredUpload:
    """Return the upload named in the URL. Another user's upload is reported as gone."""
    upload_id = request.path["upload"]
    query = select(uploads).filter_by(id=upload_id, owner=request.session.person)
    upload = fetch_first(request.db, StoredUpload, query) if upload_id.isalnum() else None
    if upload is None:
        raise UserError("files.upload_gone")
    return upload


def append(request: PageRequest, offset: int, content: bytes) -> int:
    """Append bytes at `offset` and return the new offset. Enqueue the job after the last byte."""
    settings = request.site.auth.settings
    upload = get_upload(request)
    end = offset + len(content)
    if offset != upload.received:
        raise UserError("files.wrong_offset")
    if end > upload.size or len(upload.parts) >= MAX_PARTS:
        raise UserError("files.too_long")
    if content:
        _require_space(settings, len(content))
        part = secrets.token_hex(4)  # two hubs that get the same offset never share a key
        if purpose := upload.args.get(SEALED):
            content = key_for(settings, purpose).seal(content)
        with store_errors():
            open_store(settings).put(part_key(upload.id, part), BytesIO(content))
        values = {"received": end, "parts": [*upload.parts, part], "updated_at": request.now}
        statement = uploads.update().filter_by(id=upload.id, received=upload.received)
        with write(request.site.office) as connection:
            if end == upload.size:
                args = UploadArgs(upload.id, upload.name)
                values["job"] = enqueue(
                    connection, job_kinds()[upload.kind], args, owner=upload.owner
                )
            if not connection.execute(statement.values(values)).rowcount:
                raise UserError("files.wrong_offset")
    return end


def part_key(upload: str, part: str) -> str:
    return f"{PARTS}/{upload}-{part}"


def _parse_file_info(request: PageRequest, limit: int) -> dict[str, Any]:
    """Return the columns that identify the form's file. Refuse an empty or too large one."""
    size = request.form.get("size", "")[:20]
    if not size.isdecimal() or not int(size):
        raise UserError("files.empty")
    if int(size) > limit << 20:
        raise UserError("files.too_large", limit=limit)
    fields = {field: safe_name(request.form.get(field, "")) for field in ("name", "modified")}
    return {"owner": request.session.person, "page": request.user.path, "size": int(size), **fields}


def _insert(connection: Connection, request: PageRequest, values: dict[str, Any]) -> str:
    """Insert an upload and return its id. Refuse it if the user has too many unfinished ones."""
    unfinished = select(uploads.c.id).filter_by(owner=request.session.person, job=None)
    if len(connection.scalars(unfinished).all()) >= MAX_OPEN_UPLOADS:
        raise UserError("files.too_many", limit=MAX_OPEN_UPLOADS)
    upload_id = secrets.token_hex(16)
    statement = uploads.insert().values(
        id=upload_id, address=request.user.address, updated_at=request.now, **values
    )
    connection.execute(statement)
    return upload_id


def _require_space(settings: Settings, size: int) -> None:
    """Refuse `size` more bytes if they exceed the quota or would fill the disk."""
    require_quota(settings, size)
    if not settings.s3_bucket:
        with store_errors():
            require_disk_space(settings, settings.files_dir, size)
