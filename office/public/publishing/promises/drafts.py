"""Reads the promises from the ledger, which holds nothing of a closed sitting or a secret."""

from collections.abc import Iterator

from msgspec.structs import replace
from sqlalchemy import Connection

from office.kit.subjects import PartKey
from office.oversight.ledger.rules import Thread, Work, kept_on
from office.oversight.ledger.tables import Promise as LedgerPromise
from office.oversight.ledger.thread import spoken_threads, with_tasks
from office.public.publishing.outcomes.work import build_public_tasks
from office.public.publishing.promises.shapes import PublishedPromise
from office.public.publishing.resolutions.drafts import key_of


def in_ledger(connection: Connection) -> Iterator[tuple[PublishedPromise, list[Work]]]:
    """Yield each promise with its own tasks."""
    promising = [entry for entry in spoken_threads(connection, unheard=False) if entry.promises]
    for thread in with_tasks(connection, promising):
        for stored in thread.promises:
            articles = [article for article in thread.articles if article.promise == stored.id]
            narrowed = replace(thread, promises=[stored], articles=articles)
            narrowed.tasks = thread.tasks_of(stored)
            yield _promise(stored, narrowed), narrowed.tasks


def drafts(connection: Connection) -> list[PublishedPromise]:
    return [
        replace(promise, tasks=build_public_tasks(connection, work))
        for promise, work in in_ledger(connection)
    ]


def _promise(stored: LedgerPromise, thread: Thread) -> PublishedPromise:
    """Return a promise in its public form, without tasks. `thread` must hold only this promise."""
    articles = tuple(
        (key_of(article.resolution.notation, article.resolution.day), article.number)
        for article in thread.articles
        if article.resolution.day
    )
    return PublishedPromise(
        session=stored.session,
        id=PartKey.parse(stored.id).part,
        question=PartKey.parse(thread.question.id).part if thread.question else "",
        body=stored.body,
        text=stored.text,
        day=stored.day,
        due=stored.due,
        kept_on=kept_on(thread.tasks),
        disputed=any(task.disputed for task in thread.tasks),
        fields=tuple(sorted({petition.field for petition in thread.petitions} - {""})),
        places=tuple(thread.places),
        petitions=tuple(entry.code for entry in thread.counted),
        articles=articles,
    )
