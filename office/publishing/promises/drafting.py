"""Reads the promises from the ledger, which holds nothing of a closed sitting or a secret."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from office.ledger.thread import spoken_threads, with_tasks
from office.publishing.outcomes.work import Task, current, worded
from office.publishing.promises.shapes import Promise
from office.publishing.resolutions.drafting import key_of

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import Connection

    from office.ledger.rules import Record, Thread, Work


def in_ledger(connection: Connection) -> Iterator[tuple[Promise, list[Work]]]:
    """Yield each promise with the tasks of its thread, but for those of another promise."""
    promising = [it for it in spoken_threads(connection, unheard=False) if it.promises]
    for thread in with_tasks(connection, promising):
        for row in thread.promises:
            articles = [it for it in thread.articles if it.promise == row.id]
            own = replace(thread, promises=[row], articles=articles)
            own.tasks = [it for it in thread.tasks if it.subject in own.subjects]
            yield _promise(row, own), own.tasks


def drafts(connection: Connection) -> list[Promise]:
    return [replace(it, tasks=_tasks(connection, work)) for it, work in in_ledger(connection)]


def _tasks(connection: Connection, work: list[Work]) -> tuple[Task, ...]:
    """The words of an article's or a petition's task are published with those, or not at all."""
    own = [it for it in work if it.subject.startswith("promise:")]
    return current(work, worded(connection, own))


def _promise(row: Record, thread: Thread) -> Promise:
    issued = ((it.resolution, it.number) for it in thread.articles if it.resolution.day)
    return Promise(
        session=row.session,
        id=row.id.partition(":")[2],
        question=thread.question.id.partition(":")[2] if thread.question else "",
        body=row.body,
        text=row.text,
        day=row.day,
        due=row.due,
        kept_on=_kept_on(thread),
        disputed=thread.denied,
        fields=tuple(sorted({it.field for it in thread.petitions} - {""})),
        places=tuple(thread.places),
        petitions=tuple(it.code for it in thread.counted),
        articles=tuple((key_of(it.notation, it.day), number) for it, number in issued),
    )


def _kept_on(thread: Thread) -> date | None:
    """As in the ledger: all its tasks are done, or its voters say that it is."""
    done = [it.done for it in thread.tasks if it.done]
    if done and len(done) == len(thread.tasks):
        return max(done)
    said = (it.confirmed_on for it in thread.petitions if it.confirmed_on)
    return max(said, default=thread.moved) if thread.confirmed else None
