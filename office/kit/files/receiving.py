"""The job that makes a kept file of an upload's parts and hands it to the slice."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from tempfile import TemporaryFile
from typing import IO, TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.auth.audit import By
from hub.meeting.base import Refused
from hub.web.download import safe_name
from office.kit.changes import Change, change
from office.kit.files.content import save_file
from office.kit.files.sealing import SEALED, key_for, sealed
from office.kit.files.sniffing import name_for, type_of
from office.kit.files.store import open_store, require_room, store_errors
from office.kit.files.tables import uploads
from office.kit.files.uploads import part_key
from office.kit.jobs import Job, JobKind, Outcome

if TYPE_CHECKING:
    from office.kit.files.uploads import UploadRow


class Received(Struct, frozen=True):
    """A file that has arrived whole, with the `args` given to `start_upload`."""

    digest: str
    name: str
    type: str
    args: dict[str, Any]
    size: int


Keep = Callable[[Change, Received], Outcome | None]
Screen = Callable[[Job, "UploadRow", IO[bytes], str], None]  # the last is the file's type


def upload_job(name: str, keep: Keep, screen: Screen | None = None) -> JobKind:
    """Return the kind of job that calls `keep` once for each upload, in the sender's name.

    `screen` sees the file before it is stored, and may refuse it.
    """
    return JobKind(name, partial(_receive, keep, screen))


def _receive(keep: Keep, screen: Screen | None, job: Job) -> Outcome | None:
    with job.office.connect() as connection:
        upload = connection.execute(select(uploads).filter_by(id=job.args["upload"])).first()
    if upload is None:
        raise Refused("files.upload_gone")
    if not upload.parts:  # an earlier attempt has kept it, and ended before it could say so
        return None
    file = _join(job, upload, screen)
    with change(job.office, By(upload.owner, upload.address), job.now) as c:
        job.require_lease(c.connection)
        kept = uploads.update().filter_by(id=upload.id).values(parts=[])
        if not c.connection.execute(kept).rowcount:
            raise Refused("files.upload_gone")
        outcome = keep(c, file)
    with suppress(OSError):  # else they go with a clean-up
        for part in upload.parts:
            open_store(job.settings).delete(part_key(upload.id, part))
    return outcome


def _join(job: Job, upload: UploadRow, screen: Screen | None) -> Received:
    with joined(job, upload) as whole:
        if not (type := type_of(whole)):
            raise Refused("files.unknown_type")
        if screen:
            screen(job, upload, whole, type)
        digest = _save(job, upload, whole)
    return Received(digest, safe_name(name_for(upload.name, type)), type, upload.args, upload.size)


def _save(job: Job, upload: UploadRow, whole: IO[bytes]) -> str:
    if SEALED not in upload.args:
        return save_file(job.office, job.settings, whole, job.now)
    require_room(job.settings, job.settings.data_dir, 2 * upload.size)
    with TemporaryFile(dir=job.settings.data_dir) as shut:
        shut.writelines(sealed(key_for(job.settings, upload.args[SEALED]), whole))
        return save_file(job.office, job.settings, shut, job.now)


def _opened(job: Job, upload: UploadRow, part: Iterator[bytes]) -> Iterator[bytes]:
    if SEALED not in upload.args:
        return part
    try:
        return iter([key_for(job.settings, upload.args[SEALED]).unseal(b"".join(part))])
    except ValueError:
        raise Refused("files.upload_gone") from None


@contextmanager
def joined(job: Job, upload: UploadRow) -> Iterator[IO[bytes]]:
    """Give an upload's parts as one file, which has no name and is gone afterwards."""
    store, scratch = open_store(job.settings), job.settings.data_dir  # /tmp may be memory
    require_room(job.settings, scratch, 2 * upload.size)
    with store_errors(), TemporaryFile(dir=scratch) as whole:
        for number, part in enumerate(upload.parts):
            job.progress(number, len(upload.parts))
            whole.writelines(_opened(job, upload, store.read(part_key(upload.id, part))))
        if whole.tell() != upload.size:
            raise Refused("files.upload_gone")
        yield whole
