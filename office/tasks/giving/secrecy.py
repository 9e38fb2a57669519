"""Withdraws the tasks of what turns out to be a state secret, and strikes its words from them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.documents.pipeline.traces import NO_NAME
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.striking import strike
from office.ledger.following import follow
from office.ledger.tables import promises, watched
from office.record.resolutions.records import HUB
from office.record.resolutions.tables import resolutions, texts
from office.tasks.assigning import set_status
from office.tasks.giving.acts import forget_notices
from office.tasks.giving.sheet import State
from office.tasks.giving.tables import drafts
from office.tasks.rules import Status
from office.tasks.tables import extensions, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection, Table

    from office.kit.changes import Change

_WORDS = {"title": NO_NAME, "quote": "", "product": "", "amount_of": "", "due_basis": ""}


def forget(c: Change, subjects: Collection[str]) -> None:
    def ids(table: Table) -> list[int]:
        own = select(table.c.id).where(table.c.subject.in_(subjects), table.c.title != NO_NAME)
        return list(c.connection.scalars(own))

    if kept := ids(drafts):
        strike(c, drafts.c.id, kept, **_WORDS, state=State.LEFT_OUT.value)
    if given := ids(tasks):
        strike(c, tasks.c.id, given, **_WORDS, source_title=NO_NAME, remark="")
        strike(c, reports.c.task, given, text="", verdict="")
        strike(c, extensions.c.task, given, reason="", verdict="")
        forget_notices(c, given)
    for task in given:
        set_status(c, task, Status.WITHDRAWN, "")


def forget_resolutions(c: Change) -> None:
    """Their own slice, which comes first, has deleted the text of each that is secret."""
    textless = select(resolutions).outerjoin(texts).where(texts.c.id.is_(None))
    for row in c.connection.execute(textless).all():
        forget(c, _subjects(c.connection, f"resolution:{row.session}:{row.item}:"))


def made_secret(c: Change, session: int, items: Collection[str]) -> None:
    forget_resolutions(c)
    if _subjects(c.connection, f"promise:{session}:"):
        enqueue(c.connection, FORGET, {"session": session})


def _forget_promises(job: Job) -> None:
    """Only the journal knows which promises belong to the item: those that the ledger now lacks."""
    session = job.args["session"]
    follow(job.office, job.settings)
    with change(job.office, HUB, job.now) as c:
        if not c.connection.scalar(select(watched.c.id).filter_by(id=session)):
            raise Retry("record.in_a_moment")
        told = c.connection.scalars(select(promises.c.id).filter_by(session=session))
        forget(c, _subjects(c.connection, f"promise:{session}:") - {f"promise:{it}" for it in told})


def _subjects(connection: Connection, start: str) -> set[str]:
    columns = (tasks.c.subject, drafts.c.subject)
    found = (select(it).where(it.startswith(start, autoescape=True)) for it in columns)
    return {subject for query in found for subject in connection.scalars(query)}


FORGET = JobKind("giving.forgetting", _forget_promises, attempts=30)
