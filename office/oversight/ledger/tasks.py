"""Connects the ledger to tasks: promises as their source, and the threads that led to one."""

from collections.abc import Collection, Iterator
from typing import NamedTuple
from urllib.parse import urlencode

from msgspec.structs import replace
from sqlalchemy import Connection, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks.giving.queries import AssignedTasks, parts_of
from office.casework.tasks.giving.secrecy import forget, subjects_with_prefix
from office.casework.tasks.passages import Origin, Passage
from office.casework.tasks.rules import Source
from office.casework.tasks.tables import tasks
from office.decisions.record.resolutions.articles import resolution_of
from office.decisions.record.resolutions.store import HUB
from office.kit.changes import Change, change
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.rights import Actor
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.oversight.ledger.rules import Thread
from office.oversight.ledger.sync import follow, forget_session
from office.oversight.ledger.tables import Promise, promises, watched
from office.oversight.ledger.thread import threads
from office.oversight.ledger.views import THREAD

MAX_STEPS = 8  # an article may record many promises


class Step(NamedTuple):
    label: str
    text: str
    path: str


def promise_passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return passages for the promise `session:id`, or for all promises if `key` is a session.

    Promises of a closed sitting are never among them.
    """
    if ":" in key:
        return list(
            map(_passage, fetch_all(connection, Promise, select(promises).filter_by(id=key)))
        )
    query = select(promises).filter_by(session=parse_id(key))
    rows = fetch_all(connection, Promise, query.order_by(func.length(promises.c.id), promises.c.id))
    return [replace(_passage(promise), whole=text("vi", "ledger.all_promises")) for promise in rows]


def _passage(promise: Promise) -> Passage:
    origin = Origin(
        source=Source.PROMISE,
        subject=f"promise:{promise.id}",
        source_title=text(
            "vi", "giving.of_promise", body=promise.body, day=format_value(promise.day)
        ),
        source_path=f"{THREAD}?promise={promise.id}",
        session=promise.session,
    )
    return Passage(
        origin=origin, text=promise.text, day=promise.day, lead=promise.body, due=promise.due
    )


def promise_tasks(request: PageRequest, subject: str) -> AssignedTasks:
    """Return the tasks of all promises of a session, named as `promise:SESSION`."""
    offered = _promise_subjects(request.db, int(subject.removeprefix("promise:")))
    parts = parts_of(request, offered, tasks.c.subject.startswith(f"{subject}:"))
    return AssignedTasks(parts, "", request.today)


def _promise_subjects(connection: Connection, session: int) -> list[str]:
    ids = connection.scalars(select(promises.c.id).filter_by(session=session))
    return [f"promise:{id}" for id in ids]


def thread_steps(request: PageRequest, subject: str) -> list[Step]:
    """Return the other steps of the threads that contain a task's subject."""
    parsed = Subject.parse(subject)
    steps = [
        step
        for thread in _threads(request.db, parsed)
        if subject in thread.subjects
        for step in _steps(thread, parsed.kind, request.user.language)
    ]
    return list(dict.fromkeys(steps))[:MAX_STEPS]


def _threads(connection: Connection, subject: Subject) -> list[Thread]:
    kind, key = subject
    if kind == Source.PROMISE:
        return threads(connection, promise=key)
    if kind == Source.PETITION:
        return threads(connection, petition=subject.id)
    row = resolution_of(connection, key.rpartition(":")[0]) if kind == Source.RESOLUTION else None
    return threads(connection, resolution=row.id) if row else []


def _steps(thread: Thread, source: str, language: str) -> Iterator[Step]:
    """Yield the steps of a thread other than the source itself, the latest first."""
    if not (thread.question or thread.promises):
        return
    query = {"question" if thread.question else "promise": thread.key}
    path = f"{THREAD}?{urlencode(query)}"
    for article in thread.articles if source != Source.RESOLUTION else ():
        name = article.resolution.notation or article.resolution.title
        title = text(language, "detail.article", number=article.number, name=name)
        yield Step("detail.recorded_in", title, path)
    for promise in thread.promises if source != Source.PROMISE else ():
        yield Step("detail.promised", f"{promise.body}: “{promise.text}”", path)
    if thread.question:
        yield Step("detail.questioned", f"{thread.question.asker}: {thread.title}", path)
    if thread.petitions and source != Source.PETITION:
        count = text(language, "detail.petitions", count=len(thread.petitions))
        yield Step("detail.began_with", ", ".join([count, *thread.places[:3]]), path)


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Drop the ledger's copy of a session, and queue the erasure of its secret promises' tasks."""
    forget_session(tx, session)
    if subjects_with_prefix(tx.connection, f"promise:{session}:"):
        enqueue(tx.connection, FORGET, SessionArgs(session))


def _forget_promises(job: Job[SessionArgs]) -> None:
    """Erase the tasks of a session's promises that have become secret.

    Only the journal knows which those are, so it is copied again and they are the ones now missing.
    """
    session = job.args.session
    if session not in follow(job.office, job.settings):
        return
    with change(job.office, HUB, job.now) as tx:
        if not tx.connection.scalar(select(watched.c.id).filter_by(id=session)):
            raise Retry("record.in_a_moment")
        subjects = subjects_with_prefix(tx.connection, f"promise:{session}:")
        forget(tx, subjects.difference(_promise_subjects(tx.connection, session)))


FORGET = JobKind("giving.forgetting", _forget_promises, args=SessionArgs, attempts=30)
