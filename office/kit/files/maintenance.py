"""Periodic jobs that delete unused files and check the integrity of the others."""

from datetime import timedelta
from typing import Any

from sqlalchemy import ColumnElement, Select, Table, Text, cast, exists, func, or_, select

from db.engine import chunked, write
from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.kit.batching import in_batches
from office.kit.changes import Change, change, history
from office.kit.database import rows
from office.kit.database.migrate import load_metadata
from office.kit.database.records import fetch_all
from office.kit.files.content import is_intact, storage_key
from office.kit.files.store import PARTS, open_store, store_errors
from office.kit.files.tables import (
    NOT_BACKED_UP,
    StoredAttachment,
    StoredFile,
    attachments,
    files,
    uploads,
)
from office.kit.files.uploads import part_key
from office.kit.jobs import Job, JobKind, Outcome

UPLOAD_RETENTION = 3 * DAY  # over a weekend
UNUSED_RETENTION = 30 * DAY  # how long a removed file can be restored
PLACE_DIGITS = 7  # of a digest, which say how far a check has come


def is_used(besides: str = "") -> ColumnElement[bool]:
    """Return the condition that a row points to the file, in a column not marked `besides`."""
    every = (key for table in load_metadata().tables.values() for key in table.foreign_keys)
    keys = (key for key in every if besides not in key.parent.info)
    return or_(*(exists().where(key.parent == key.column) for key in keys if key.references(files)))


def is_needed() -> ColumnElement[bool]:
    """Return the condition that the file's content must be in the store."""
    return is_used(besides=NOT_BACKED_UP) & files.c.erased.is_(None)


def clean_up(job: Job) -> Outcome:
    """Delete old uploads, removed attachments and the files that nothing uses any more."""
    _mark_used(job)  # first, so a file outlives its last attachment
    with store_errors():
        _remove_uploads(job)
        _remove_attachments(job)
        return Outcome("files.cleaned_up", {"count": _remove_unused(job)})


def check(job: Job) -> Outcome:
    """Compare every needed file with its digest. Mark the damaged ones, and fail if any is.

    Progress is the start of a digest, since a place in the list shifts when a file is removed.
    """
    store = open_store(job.settings)
    with job.office.connect() as connection:
        used = fetch_all(
            connection, StoredFile, select(files).where(is_needed()).order_by(files.c.digest)
        )
    for file in used:
        place = int(file.digest[:PLACE_DIGITS], 16)
        if place < job.done:
            continue
        job.progress(place, 16**PLACE_DIGITS)
        with store_errors():
            damaged = not is_intact(store, file.digest)
        if damaged != file.damaged:
            with write(job.office) as connection:
                connection.execute(
                    files.update().filter_by(digest=file.digest), {"damaged": damaged}
                )
    with job.office.connect() as connection:
        if count := connection.scalar(select(func.count()).where(files.c.damaged, is_needed())):
            raise UserError("files.some_damaged", count=count, total=len(used))
    return Outcome("files.all_intact", {"count": len(used)})


def _mark_used(job: Job) -> None:
    with job.office.connect() as connection:
        used = connection.scalars(select(files.c.digest).where(is_used()).order_by(files.c.digest))
        chunks = list(chunked(used))
    for done, digests in enumerate(chunks):
        job.progress(done, len(chunks))
        with write(job.office) as connection:
            connection.execute(
                files.update().where(files.c.digest.in_(digests)), {"used_at": job.now}
            )


def _remove_uploads(job: Job) -> None:
    store = open_store(job.settings)
    with write(job.office) as connection:
        connection.execute(
            uploads.delete().where(uploads.c.updated_at < job.now - UPLOAD_RETENTION)
        )
        unfinished = connection.execute(select(uploads.c.id, uploads.c.parts)).all()
    needed = {part_key(upload, part) for upload, parts in unfinished for part in parts}
    abandoned = set(store.older(PARTS, (job.now - DAY) / SECOND)) - needed
    for number, key in enumerate(abandoned):
        job.progress(number, len(abandoned))
        store.delete(key)


def _remove_attachments(job: Job) -> None:
    before, tables = job.now - UNUSED_RETENTION, load_metadata().tables
    with job.office.connect() as connection:
        names = set(connection.scalars(select(attachments.c.table_name).distinct()))
        orphaned = (_is_orphan(tables[name]) for name in names & tables.keys())
        unused = select(attachments).where(or_(attachments.c.removed_at < before, *orphaned))
        ids = connection.scalars(unused.with_only_columns(attachments.c.id)).all()
    for batch in in_batches(ids):
        job.progress(0, 0)
        with change(job.office, ActingUser("hub", ""), job.now) as tx:
            for id in batch:
                _delete_expired(tx, unused.where(attachments.c.id == id))


def _is_orphan(table: Table) -> ColumnElement[bool]:
    ids = select(cast(rows.primary_key_of(table), Text))
    return (attachments.c.table_name == table.name) & attachments.c.row_id.not_in(ids)


def _delete_expired(tx: Change, unused: Select[Any]) -> None:
    """Delete the selected attachments, except those whose record was deleted only recently.

    They are read again under the lock, because one may have been restored meanwhile.
    """
    before = tx.now - UNUSED_RETENTION
    for row in fetch_all(tx.connection, StoredAttachment, unused):
        was_removed = row.removed_at is not None and row.removed_at < before
        table = load_metadata().tables.get(row.table_name)
        revisions = (
            [] if was_removed or table is None else history(tx.connection, table, row.row_id)
        )
        if all(revision.at < before for revision in revisions):
            tx.delete(attachments, row.id)


def _remove_unused(job: Job) -> int:
    store = open_store(job.settings)
    unused = ~is_used() & (files.c.used_at < job.now - UNUSED_RETENTION)
    with job.office.connect() as connection:
        digests = connection.scalars(select(files.c.digest).where(unused)).all()
    for number, digest in enumerate(digests):
        job.progress(number, len(digests))
        with write(job.office) as connection:  # so nobody saves the same content in between
            if connection.execute(files.delete().where(unused, files.c.digest == digest)).rowcount:
                store.delete(storage_key(digest))
    return len(digests)


CLEAN_UP = JobKind("files.clean_up", clean_up, every=timedelta(days=1), deletes=True)
CHECK = JobKind("files.check", check, every=timedelta(days=30), heavy=True)
