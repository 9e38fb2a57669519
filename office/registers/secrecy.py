"""State secrets belong in a register on paper: a stamped file is refused, a late one erased."""

from __future__ import annotations

import shutil
from contextlib import suppress
from tempfile import TemporaryFile
from typing import IO, TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.meeting.base import Refused
from office.documents.pipeline import parts
from office.documents.pipeline.children import child_with
from office.documents.pipeline.converting import OFFICE, PHOTOS, Bench, convert
from office.documents.pipeline.erasing import FINISH_ERASING
from office.documents.pipeline.traces import NO_NAME, forget_name
from office.documents.rendering.messages import Made
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import attachments, uploads
from office.kit.files.uploads import part_key
from office.kit.jobs import enqueue
from office.kit.jobs.tables import jobs
from office.kit.striking import strike

if TYPE_CHECKING:
    from sqlalchemy import Table

    from office.kit.changes import Change
    from office.kit.files.uploads import UploadRow
    from office.kit.jobs import Job

PDF_END = 1024  # the last bytes, among which a PDF says that it ends
PADDING = 64 * 1024  # some scanners fill the last block of a file


def refuse_unfit(job: Job, upload: UploadRow, whole: IO[bytes], type: str) -> None:
    """Refuse also a PDF that is cut off. Readers mend one silently, and show what is left of it."""
    refuse_stamped(job, upload, whole, type)
    whole.seek(max(upload.size - PADDING, 0))
    if type == "pdf" and b"%%EOF" not in whole.read().rstrip(b"\0 \r\n")[-PDF_END:]:
        raise Refused("registers.cut_off")


def refuse_stamped(job: Job, upload: UploadRow, whole: IO[bytes], type: str) -> None:
    """Refuse a file whose first page bears a stamp of secrecy, and keep not even its name."""
    if not is_stamped(job, whole, type):
        return
    with store_errors():
        for part in upload.parts:
            open_store(job.settings).delete(part_key(upload.id, part))
    with write(job.office) as connection:
        connection.execute(uploads.update().filter_by(id=upload.id).values(name=NO_NAME, parts=[]))
        nameless = {"upload": upload.id, "name": NO_NAME}
        connection.execute(jobs.update().filter_by(id=job.id).values(args=nameless))
    raise Refused("registers.stamped")


def is_stamped(job: Job, whole: IO[bytes], type: str) -> bool:
    """A file that cannot be opened here rests on the clerk's word, as all its other pages do."""
    if type not in ("pdf", *PHOTOS, *OFFICE):
        return False
    scratch = job.settings.data_dir  # /tmp may be memory
    with (
        TemporaryFile(buffering=0, dir=scratch) as source,
        TemporaryFile(buffering=0, dir=scratch) as made,
        child_with(source, made) as child,
        suppress(Refused),
    ):
        whole.seek(0)
        with open(source.fileno(), "wb", closefd=False) as copy:
            shutil.copyfileobj(whole, copy)
        convert(Bench(source, made, child, lambda: job.progress(0, 1)), type, "")
        return child.ask(Made, "page", 1, not parts.lacking(parts.OCR)).stamped
    return False


def erase_entry(c: Change, table: Table, id: int, /, **blank: object) -> list[str]:
    """Take an entry's words out of table, log and search; return the files that a job deletes."""
    own = select(attachments).filter_by(table_name=table.name, row_id=str(id))
    held = c.connection.execute(own).all()
    strike(c, table.c.id, [id], **blank)
    strike(c, attachments.c.id, [one.id for one in held], name=NO_NAME)
    for one in held:
        forget_name(c.connection, one.name, one.file)
        c.delete(attachments, one.id)
    digests = sorted({one.file for one in held})
    enqueue(c.connection, FINISH_ERASING, {"whole": digests, "pictures": []})
    return digests
