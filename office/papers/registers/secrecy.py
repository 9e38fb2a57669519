"""Keeps state secrets out of the registers, because they belong in one on paper.

A file with a stamp of secrecy is refused. An entry that proves secret later is erased.

`whole` is the complete uploaded file, and `type` its format, such as "pdf".
"""

import shutil
from contextlib import suppress
from tempfile import TemporaryFile
from typing import IO

from sqlalchemy import Table, select

from db.engine import write
from hub.errors import UserError
from office.kit.changes import Change
from office.kit.files.held_uploads import RELEASED
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import StoredUpload, attachments, uploads
from office.kit.files.uploads import part_key
from office.kit.jobs import Job, enqueue
from office.kit.jobs.args import UploadArgs
from office.kit.jobs.display import HELD
from office.kit.jobs.queue import replace_args
from office.kit.redaction import redact_rows
from office.sessions.documents.pipeline import parts
from office.sessions.documents.pipeline.children import start_parser
from office.sessions.documents.pipeline.converter import (
    OFFICE,
    PHOTOS,
    SecretWatermark,
    Workspace,
    convert,
)
from office.sessions.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles
from office.sessions.documents.pipeline.traces import NO_NAME, forget_name
from office.sessions.documents.rendering.messages import RenderedPage

PDF_END = 1024  # the last bytes, among which a PDF says that it ends
PADDING = 64 * 1024  # some scanners fill the last block of a file


def refuse_unfit(job: Job, upload: StoredUpload, whole: IO[bytes], type: str) -> RenderedPage:
    """Return a file's first page. Refuse it if it is stamped as secret, or is a cut-off PDF.

    PDF readers silently repair such a file, and show what is left of it.
    """
    page = refuse_stamped(job, upload, whole, type)
    whole.seek(max(upload.size - PADDING, 0))
    if type == "pdf" and b"%%EOF" not in whole.read().rstrip(b"\0 \r\n")[-PDF_END:]:
        raise UserError("registers.cut_off")
    return page


def refuse_stamped(job: Job, upload: StoredUpload, whole: IO[bytes], type: str) -> RenderedPage:
    """Return the first page. If it bears a stamp of secrecy, refuse the file and drop its name.

    If the stamp may be an ordinary word, hold the file for its uploader's answer.
    """
    page = read_first_page(job, whole, type)
    if not page.stamped or (page.doubtful and RELEASED in upload.args):
        return page
    if page.doubtful:
        raise UserError(HELD)
    with store_errors():
        for part in upload.parts:
            open_store(job.settings).delete(part_key(upload.id, part))
    with write(job.office) as connection:
        connection.execute(uploads.update().filter_by(id=upload.id).values(name=NO_NAME, parts=[]))
        replace_args(connection, job, UploadArgs(upload.id, NO_NAME))
    raise UserError("registers.stamped")


def is_stamped(job: Job, whole: IO[bytes], type: str) -> bool:
    """Return whether a file's first page bears a stamp of secrecy.

    A file that cannot be opened counts as unstamped: for it, as for all later pages, we trust the
    clerk.
    """
    return read_first_page(job, whole, type).stamped


def read_first_page(job: Job, whole: IO[bytes], type: str) -> RenderedPage:
    """Return a file's first page, or an empty one if it cannot be opened."""
    if type not in ("pdf", *PHOTOS, *OFFICE):
        return RenderedPage()
    scratch = job.settings.data_dir  # /tmp may be memory
    with (
        TemporaryFile(buffering=0, dir=scratch) as source,
        TemporaryFile(buffering=0, dir=scratch) as result,
        start_parser(source, result) as child,
        suppress(UserError),
    ):
        whole.seek(0)
        with open(source.fileno(), "wb", closefd=False) as copy:
            shutil.copyfileobj(whole, copy)
        try:
            convert(Workspace(source, result, child, lambda: job.progress(0, 1)), type, "")
        except SecretWatermark:
            return RenderedPage(stamped=True)
        return child.ask(RenderedPage, "page", 1, not parts.lacking(parts.OCR))
    return RenderedPage()


def erase_entry(tx: Change, table: Table, id: int, /, **blank: object) -> list[str]:
    """Erase an entry's text from table, log and search, and remove its attachments.

    `blank` gives the columns to overwrite. Return the digests of the files, which a job deletes.
    """
    query = select(attachments).filter_by(table_name=table.name, row_id=str(id))
    rows = tx.connection.execute(query).all()
    redact_rows(tx, table.c.id, [id], **blank)
    redact_rows(tx, attachments.c.id, [entry.id for entry in rows], name=NO_NAME)
    for row in rows:
        forget_name(tx.connection, row.name, row.file)
        tx.delete(attachments, row.id)
    digests = sorted({entry.file for entry in rows})
    enqueue(tx.connection, FINISH_ERASING, ErasedFiles(tuple(digests)))
    return digests
