"""What the pages of a source and of a task show of each other."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from sqlalchemy import false, or_, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.links import list_link
from office.casework.tasks.permissions import decidable, decides, readable
from office.casework.tasks.review.marks import changes_of
from office.casework.tasks.review.operations import TaskTerms, propose
from office.casework.tasks.review.sources import Sources, SourceState
from office.casework.tasks.store import IS_OPEN, PATH, TaskSummary
from office.casework.tasks.tables import Task, tasks
from office.decisions.record.resolutions.articles import OPEN
from office.decisions.record.resolutions.effect import KINDS, Effects
from office.decisions.record.resolutions.tables import resolutions
from office.kit.database.records import fetch_all
from office.kit.hooks import Dependent
from office.kit.rights import actor_of
from office.kit.tabular.cells import format_value
from office.kit.text import gist
from office.papers.outgoing.hooks import SigningNote
from office.papers.outgoing.operations import UNISSUED
from office.papers.outgoing.tables import outgoing


class Review(NamedTuple):
    """How a task's source has changed.

    `terms` are proposed for an update. They are None if the source has ended, or if the user may
    not read it.
    """

    state: SourceState
    changes: list[str]
    terms: TaskTerms | None


class _DependentTask(TaskSummary, frozen=True):
    decides: bool  # the user has the giver's rights to it


def review_of(request: PageRequest, task: Task) -> Review | None:
    if not task.source_change:
        return None
    state = Sources(request.db, request.today).get(task.subject)
    actor = actor_of(request)
    is_giver = decides(request.db, actor, task, request.today)
    may_read_source = is_giver or passages_of(request.db, task.subject, actor)
    terms = propose(request.db, task, state) if may_read_source and not state.ended else None
    return Review(state, changes_of(task, state, task.source_seen), terms)


def open_tasks(request: PageRequest, subjects: Collection[str]) -> Iterator[Dependent]:
    """Yield the open tasks of these subjects and of their articles."""
    actor = actor_of(request)
    articles = (
        tasks.c.subject.startswith(f"{subject}:", autoescape=True)
        for subject in subjects
        if subject.startswith("resolution:")
    )
    own = tasks.c.subject.in_(subjects) | or_(false(), *articles)
    query = (
        select(tasks, decidable(actor, request.today).label("decides"))
        .where(own, IS_OPEN, readable(actor))
        .order_by(tasks.c.id)
    )
    rows = fetch_all(request.db, _DependentTask, query)
    for task in rows:
        is_theirs = bool(task.decides)
        key = "review.task" if is_theirs else "review.task_of_another"
        detail = text(request.user.language, key, body=task.body, day=format_value(task.due))
        yield Dependent(f"{task.code} · {gist(task.title)}", f"{PATH}/{task.id}", detail, is_theirs)


def signing_notes(request: PageRequest, paper: int) -> Iterator[SigningNote]:
    """Yield warnings for whoever is about to sign a resolution that amends or repeals others.

    There is one for each affected resolution that still has open tasks.
    """
    unissued = select(outgoing.c.id).filter_by(id=paper).where(outgoing.c.state.in_(UNISSUED))
    id = request.db.scalar(select(resolutions.c.id).where(resolutions.c.paper.in_(unissued)))
    relations = Effects(request.db, [str(id)]).made_by(str(id)) if id else []
    targets = (relation.to for relation in relations if relation.kind in KINDS)
    ids = [target.id for target in targets if target and target.kept]
    rows = request.db.execute(OPEN.where(resolutions.c.id.in_(ids))).all() if ids else []
    language = request.user.language
    for row in rows:
        subject = f"resolution:{row.key}"
        if count := len(list(open_tasks(request, [subject]))):
            note = text(language, "review.signing", number=row.notation, count=count)
            path = list_link(subject_begins=f"{subject}:", open="yes")
            yield SigningNote(note, path, text(language, "escalation.see_list"))
