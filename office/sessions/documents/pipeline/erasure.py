"""Erases a state secret: its files, pages, search terms and name. Only the fact is recorded."""

import logging
from collections.abc import Collection

from msgspec import Struct, to_builtins
from sqlalchemy import Connection, Delete, Engine, bindparam, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE
from hub.clock import machine_time
from hub.settings import Settings
from office.kit.batching import in_batches
from office.kit.changes import Change, change
from office.kit.database.records import fetch_all
from office.kit.files.content import storage_key
from office.kit.files.maintenance import is_used
from office.kit.files.store import Store, open_store, store_errors
from office.kit.files.tables import files
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.tables import jobs
from office.kit.registry import implementations_of
from office.sessions.documents.content import Remark
from office.sessions.documents.dossiers.bundle.storage import drop_bundles
from office.sessions.documents.hooks import FILE_ERASED
from office.sessions.documents.notes.tables import notes
from office.sessions.documents.pipeline.queue import return_held_file
from office.sessions.documents.pipeline.results import delete_pages
from office.sessions.documents.pipeline.tables import erasures, unfinished
from office.sessions.documents.pipeline.traces import forget_name, overwrite_deleted
from office.sessions.documents.redaction.outbound import forget_deleted
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.tables import Rendition, renditions, versions

log = logging.getLogger(__name__)

HUB = ActingUser("hub", "")


class ErasedFiles(Struct, frozen=True):
    """The digests of the files that an erasure has yet to delete.

    `whole` are the original and its PDFs. `pictures` are those of its pages, which stay if another
    document uses them.
    """

    whole: tuple[str, ...]  # deleted whoever else uses them
    pictures: tuple[str, ...] = ()


def erase(
    office: Engine,
    settings: Settings,
    rendition: int,
    acting_user: ActingUser = HUB,
    page: int | None = None,
) -> None:
    """Erase a rendition and every other of the same file. Call it outside any transaction.

    `page` is where a stamp was found. Nothing can be read once the first transaction is through;
    if the rest fails (`Retry`) or the process dies, a job finishes it.
    """
    with change(office, acting_user, machine_time()) as tx:
        return_held_file(tx.connection, rendition)
        same = select(renditions.c.source).filter_by(id=rendition).correlate(None)
        alike = (renditions.c.id == rendition) | renditions.c.source.in_(same)
        query = select(renditions).where(alike, renditions.c.state != "erased")
        same_file = fetch_all(tx.connection, Rendition, query)
        if not same_file:
            return
        whole = {
            digest for affected in same_file for digest in _whole_files(tx.connection, affected)
        }
        pictures = {digest for affected in same_file for digest in _erase_rows(tx, affected, page)}
        _run_erased_hooks(tx)
        left = ErasedFiles(tuple(sorted(whole)), tuple(sorted(pictures)))
        job = enqueue(tx.connection, FINISH_ERASING, left, at=tx.now + MINUTE)
    log.warning("rendition %d is erased as a state secret", rendition)
    _finish(office, settings, job, left)


def is_erasing(office: Engine) -> bool:
    with office.connect() as connection:
        unfinished_job = select(jobs.c.id).filter_by(kind=FINISH_ERASING.name).limit(1)
        return connection.scalar(unfinished_job) is not None


def _run_erased_hooks(tx: Change) -> None:
    for erase_copies in implementations_of(FILE_ERASED):
        erase_copies(tx)


def discard(office: Engine, settings: Settings, digests: Collection[str]) -> None:
    """Delete at once each of these files that no row refers to, with its cleaned copy."""
    store = open_store(settings)
    unused = files.delete().where(files.c.digest == bindparam("file"), ~is_used())
    for batch in in_batches(digests):
        with write(office) as connection, store_errors():  # nobody saves the same in between
            tried = [_delete_if_unused(connection, store, unused, file) for file in batch]
            copies = forget_deleted(connection, tried)
        if copies:
            discard(office, settings, copies)


def _delete_if_unused(connection: Connection, store: Store, unused: Delete, digest: str) -> str:
    """Delete a file's content if the statement `unused` deletes its row. Return the digest."""
    if connection.execute(unused, {"file": digest}).rowcount:
        store.delete(storage_key(digest))
    return digest


def _whole_files(connection: Connection, rendition: Rendition) -> set[str]:
    converted = connection.scalar(select(unfinished.c.pdf).filter_by(rendition=rendition.id))
    copies = connection.scalar(select(public_copies.c.made).filter_by(rendition=rendition.id)) or ()
    return {digest for digest in (rendition.source, rendition.pdf, converted, *copies) if digest}


def _erase_rows(tx: Change, rendition: Rendition, page: int | None) -> set[str]:
    """Empty a rendition and end its job; return the pictures that it had."""
    pictures = delete_pages(tx.connection, rendition.id)
    showing = select(versions.c.id).filter_by(rendition=rendition.id)
    tx.connection.execute(notes.delete().where(notes.c.version.in_(showing)))  # they quote it
    work = unfinished.delete().filter_by(rendition=rendition.id).returning(unfinished.c.job)
    tx.connection.execute(jobs.delete().filter_by(id=tx.connection.scalar(work)))
    tx.connection.execute(public_copies.delete().filter_by(rendition=rendition.id))
    forget_name(tx.connection, rendition.name, rendition.source)
    reason = Remark("pipeline.secret", {"page": page}) if page else Remark("pipeline.erased")
    empty: dict[str, object] = {"name": "", "source": None, "pdf": None, "pages": 0, "outline": []}
    erased = renditions.update().filter_by(id=rendition.id).values(state="erased", **empty)
    tx.connection.execute(erased.values(remarks=to_builtins([reason])))
    tx.insert(erasures, rendition=rendition.id, page=page)
    return pictures


def _finish(office: Engine, settings: Settings, job: int, left: ErasedFiles) -> None:
    """Delete an erasure's files and all session ZIPs, overwrite deleted text, and end its job."""
    drop_bundles(settings)
    with write(office) as connection:  # first, so that no backup takes the loss for damage
        whole = files.update().where(files.c.digest.in_(left.whole))
        connection.execute(whole.values(damaged=True, erased=True))
    # A picture may also be another document's blank page. The file itself goes whoever uses it.
    with store_errors():
        for digest in left.whole:
            open_store(settings).delete(storage_key(digest))
    discard(office, settings, [*left.whole, *left.pictures])
    overwrite_deleted(office)
    with write(office) as connection:
        connection.execute(jobs.delete().filter_by(id=job))


def _finish_later(job: Job[ErasedFiles]) -> None:
    """Finish an erasure that was interrupted, as a background job."""
    _finish(job.office, job.settings, job.id, job.args)


FINISH_ERASING = JobKind("pipeline.finish_erasing", _finish_later, args=ErasedFiles, attempts=30)
