"""Marks the tasks whose source has changed, after every change and as days pass."""

from collections.abc import Iterator
from datetime import timedelta
from functools import partial

from sqlalchemy import ColumnElement, select

from db.engine import chunked
from hub.clock import localtime
from office.casework.tasks import store
from office.casework.tasks.passages import SOURCE_TABLES
from office.casework.tasks.review import operations
from office.casework.tasks.review.marks import Updates, outdated
from office.casework.tasks.review.sources import whole_of
from office.casework.tasks.tables import tasks
from office.decisions.record.resolutions.store import HUB
from office.decisions.record.resolutions.tables import resolutions
from office.kit.batching import in_batches
from office.kit.changes import Change, change
from office.kit.hooks import Choice, ConfirmationNeeded
from office.kit.jobs import Job, JobKind
from office.kit.registry import implementations_of
from office.papers.outgoing.tables import outgoing

# The sources that are one logged row each, with their tables.
ROWS = {"document": "incoming_paper", "petition": "petition", "instruction": "task_instruction"}


def on_change(tx: Change) -> None:
    """Update the marks of the tasks that `tx` wrote, and of those whose source it changed.

    The latter are marked in a follow-up change, so that marks never block an undo.
    """
    today = localtime(tx.now).date()
    written = tx.touched.get(tasks.name, {})
    new = {id for id, inserted in written.items() if inserted}
    for ids in chunked(list(written)):
        _save(tx, outdated(tx.connection, tasks.c.id.in_(ids), today, new))
    updates: Updates = {}
    for condition in _affected(tx):
        updates |= outdated(tx.connection, condition, today)
    if updates:
        tx.follow_ups.append(partial(_mark, updates=updates))


def _affected(tx: Change) -> Iterator[ColumnElement[bool]]:
    """Yield conditions that match the tasks whose source `tx` may have changed."""
    for prefix, table in ROWS.items():
        rows = tx.touched.get(table, {})
        for subjects in chunked([f"{prefix}:{id}" for id in rows]):
            yield tasks.c.subject.in_(subjects)
    prefixes = {
        prefix
        for sources in implementations_of(SOURCE_TABLES)
        for prefix, tables in sources.items()
        if tx.touched.keys() & tables
    }
    for papers in chunked(list(tx.touched.get(outgoing.name, {}))):
        if tx.connection.scalar(select(resolutions.c.id).where(resolutions.c.paper.in_(papers))):
            prefixes.add("resolution")
    for prefix in sorted(prefixes):
        yield tasks.c.subject.startswith(f"{prefix}:")


def _save(tx: Change, updates: Updates) -> None:
    for task, values in updates.items():
        store.amend(tx, task, **values)


def _mark(tx: Change, updates: Updates) -> None:
    """Store the marks, then keep or withdraw the newly marked tasks as the user chose.

    The choice is made in the form that changed the source. If it is still to be asked for, raise
    `ConfirmationNeeded`.
    """
    _save(tx, updates)
    ids = [id for id, values in updates.items() if values.get("source_change")]
    if not (ids and tx.request):
        return
    marked = [store.get_task(tx.connection, id) for id in ids]
    if tx.choice == Choice.ASK:
        raise ConfirmationNeeded({whole_of(task.subject) for task in marked})
    operations.apply_choice(tx, tx.request, marked)


def _sweep(job: Job) -> None:
    """Mark what no change announces: a repeal whose day has come, and tasks of earlier releases."""
    today = localtime(job.now).date()
    unchecked = tasks.c.source.not_in(ROWS) | (tasks.c.source_seen == "")
    with job.office.connect() as connection:
        found = list(outdated(connection, unchecked, today))
    for piece in in_batches(found):
        with change(job.office, HUB, job.now) as tx:
            for id in piece:
                _save(tx, outdated(tx.connection, tasks.c.id == id, today))


SWEEP = JobKind("review.sweeping", _sweep, every=timedelta(minutes=2))
