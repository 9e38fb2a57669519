"""The photos and PDFs of a submission, which are sealed because any may name a denouncer."""

import io
from collections.abc import Sequence

from sqlalchemy import Connection, Engine, select
from starlette.responses import Response

from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.database.records import fetch_all, fetch_first
from office.kit.download import download
from office.kit.files import viruses
from office.kit.files.content import read_stored_file, save_file
from office.kit.files.encryption import decrypt_file, encrypt_file
from office.kit.files.file_types import detect_type
from office.kit.files.quota import require_quota
from office.kit.files.store import require_disk_space
from office.kit.shortcuts import or_404
from office.public.submissions.store import SealedFile, key_of
from office.public.submissions.tables import SubmissionFile, submission_files


def save_sealed(office: Engine, settings: Settings, content: bytes, now: int) -> SealedFile:
    """Encrypt and store a file. Call this outside any transaction."""
    require_quota(settings, len(content), for_citizen=True)
    require_disk_space(settings, settings.files_dir, len(content))
    sealed = io.BytesIO(b"".join(encrypt_file(key_of(settings), io.BytesIO(content))))
    digest = save_file(office, settings, sealed, now)
    return SealedFile(digest, detect_type(io.BytesIO(content)), len(content))


def files_of(connection: Connection, submission: int) -> Sequence[SubmissionFile]:
    query = select(submission_files).filter_by(submission=submission)
    return fetch_all(connection, SubmissionFile, query.order_by(submission_files.c.id))


def read_sealed(settings: Settings, digest: str) -> bytes:
    try:
        return b"".join(decrypt_file(key_of(settings), [read_stored_file(settings, digest)]))
    except ValueError as error:
        raise UserError("letters.other_key") from error


def send_sealed(request: PageRequest, submission: int, file: int) -> Response:
    """Send one of a submission's files. The caller must check the right to the submission.

    A photo is shown. A PDF is downloaded, because a stranger made it and nothing has cleaned it.
    """
    query = select(submission_files).filter_by(id=file, submission=submission)
    stored = or_404(fetch_first(request.db, SubmissionFile, query))
    settings = request.site.auth.settings
    content = viruses.scan_on_opening(settings, read_sealed(settings, stored.file))
    name = f"tep-{stored.id}.{stored.type or 'bin'}"
    response = download(request, content, name, inline=stored.type == "jpg")
    response.headers["cache-control"] = "no-store"
    return response
