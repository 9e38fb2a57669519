"""The job that makes an archive's ZIP. It is stored and erased with the dossiers' ZIPs."""

import shutil
from collections.abc import Collection
from datetime import timedelta
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory, TemporaryFile
from typing import IO
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from msgspec import Struct
from sqlalchemy import Engine

from office.decisions.record.account import Part
from office.decisions.record.archive.secrecy import BARRED, restrictions_of
from office.kit.changes import Change
from office.kit.files.content import storage_key
from office.kit.files.store import open_store, require_disk_space, store_errors
from office.kit.jobs import Job, JobKind, Outcome, Retry, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.tables import StoredJob
from office.sessions.documents.dossiers.bundle.storage import FOLDER, drop_bundles
from office.sessions.documents.redaction.copies import make_copy
from office.sessions.documents.tables import documents

TEXTS = frozenset({".jsonl", ".json", ".js", ".xml", ".txt", ".csv"})


class PackArgs(Struct, frozen=True):
    session: int
    standing: list[int] = []  # the version of the record that was asked for


def page_of(session: int) -> str:
    return f"/office/sessions/{session}/archive"


def prefix_of(session: int, part: Part) -> str:
    """Return how the stored names of a session's ZIPs begin."""
    return f"{FOLDER}archive-{session}-{part}-"


def zip_name(office: Engine, session: int, part: Part) -> str:
    """Return the name under which the current ZIP is stored.

    It changes when anything in it is taken back, so that an older ZIP is never found.
    """
    return prefix_of(session, part) + restrictions_of(office, session, part)


def _pack(part: Part, job: Job[PackArgs]) -> Outcome:
    """Write the archive into a temporary folder, and store it as a ZIP."""
    from office.decisions.record.archive.folder import write_archive  # a hub need not load it

    session, settings = job.args.session, job.settings
    if part is Part.OPEN:
        _make_barred_copies(job)
    name = zip_name(job.office, session, part)
    require_disk_space(settings, settings.data_dir, 0)  # /tmp may be memory
    scratch = f".archive-{session}-{job.id}-"
    _sweep(job, scratch)
    with TemporaryDirectory(dir=settings.data_dir, prefix=scratch) as folder:
        half = partial(_first_half, job)
        summary = write_archive(settings, job.office, (session, part), Path(folder), half)
        with store_errors(), TemporaryFile(dir=settings.data_dir) as whole:
            _zip(job, Path(folder), whole)
            whole.seek(0)
            drop_bundles(settings, prefix_of(session, part))
            open_store(settings).put(storage_key(name), whole)
    # Something was taken back meanwhile, and a deletion that it queued may have run too early.
    if zip_name(job.office, session, part) != name:
        drop_bundles(settings, name)
        raise Retry("archive.changed")
    key = "archive.done_with_drafts" if summary.drafts else "archive.done"
    values: dict[str, str | int] = {"files": summary.files, "drafts": summary.drafts}
    return Outcome(key, values, f"{page_of(session)}/{part}", is_file=True)


def _make_barred_copies(job: Job[PackArgs]) -> None:
    """Make those of the session's blacked-out copies that are still waiting for their own job."""
    with job.office.connect() as connection:
        barred = connection.execute(BARRED.where(documents.c.session == job.args.session)).all()
    for version in barred:
        make_copy(job, version.rendition)


def _sweep(job: Job, prefix: str) -> None:
    """Delete what a worker that was killed has left half written."""
    for folder in job.settings.data_dir.glob(f"{prefix}*"):
        shutil.rmtree(folder, ignore_errors=True)


def _first_half(job: Job, done: int, total: int) -> None:
    job.progress(done, 2 * total)


def _zip(job: Job[PackArgs], folder: Path, whole: IO[bytes]) -> None:
    """Pack a folder into the open file `whole`, compressing only text files."""
    files = sorted(path for path in folder.rglob("*") if path.is_file())
    require_disk_space(job.settings, folder, 2 * sum(path.stat().st_size for path in files))
    with ZipFile(whole, "w") as archive:
        for done, file in enumerate(files, len(files)):
            job.progress(done, 2 * len(files))
            how = ZIP_DEFLATED if file.suffix in TEXTS else ZIP_STORED
            archive.write(file, f"ky-hop-{job.args.session}/{file.relative_to(folder)}", how)


def _drop(job: Job[SessionArgs]) -> None:
    """Delete a session's ZIPs and unfinished folders."""
    _sweep(job, f".archive-{job.args.session}-")
    for part in Part:
        drop_bundles(job.settings, prefix_of(job.args.session, part))


def pack_args(job: StoredJob) -> PackArgs:
    return PACK[Part.OPEN].load_args(job.args)


def forget(tx: Change, session: int, items: Collection[str]) -> None:
    """Queue the deletion of a session's ZIPs, because one of its items is now a state secret."""
    enqueue(tx.connection, DROP, SessionArgs(session))


DROP = JobKind("archive.dropping", _drop, args=SessionArgs, attempts=30)
PACK = {
    part: JobKind(
        name,
        partial(_pack, part),
        args=PackArgs,
        attempts=2,
        timeout=timedelta(minutes=30),
        heavy=True,
    )
    for part, name in ((Part.OPEN, "archive.packing"), (Part.WHOLE, "archive.packing_whole"))
}
