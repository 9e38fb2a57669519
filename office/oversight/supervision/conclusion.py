"""Offers a supervision's issued conclusion and notice as the texts from which tasks are given.

`key` is the supervision's id.
"""

from collections.abc import Collection, Iterator

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks import store as task_store
from office.casework.tasks.passages import Origin, Passage
from office.casework.tasks.review.queries import open_tasks
from office.casework.tasks.rules import Source
from office.casework.tasks.tables import tasks
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.hooks import Dependent
from office.kit.rights import Actor
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.oversight.supervision import store
from office.oversight.supervision.permissions import PATH, managed_by, matches
from office.oversight.supervision.rules import Kind, conclusion_subject, outline_subject
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.tables import FieldVisit, visits
from office.papers.paperwork.drafts import say
from office.text.official.prose import demands_in


def passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return the demands of a supervision's issued conclusion, from which tasks are given."""
    id = parse_id(key)
    paper = store.papers_of(connection, id).get(Kind.CONCLUSION)
    if not (paper and paper.day) or (actor and not matches(connection, id, managed_by(actor))):
        return []
    origin = Origin(
        source=Source.CONCLUSION,
        subject=conclusion_subject(id),
        source_title=say("supervision.of_conclusion", number=paper.notation),
        source_path=f"{PATH}/{id}",
    )
    return [
        Passage(origin=origin, text=demands_in(paper.fixed), day=paper.day, paper=paper.outgoing)
    ]


def outline_passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return the outline of an issued notice, so that its tasks can follow changes to it.

    A user gets nothing, because only issuing the notice gives these tasks.
    """
    id = parse_id(key)
    written = store.papers_of(connection, id)
    notice = written.get(Kind.NOTICE)
    if actor or not (notice and notice.day):
        return []
    origin = Origin(
        source=Source.OUTLINE,
        subject=outline_subject(id),
        source_title=say("supervision.of_notice", number=notice.notation),
        source_path=f"{PATH}/{id}",
    )
    outline = written[Kind.OUTLINE].fixed
    return [Passage(origin=origin, text=outline, single=True, paper=notice.outgoing)]


def dependents(request: PageRequest, subjects: Collection[str]) -> Iterator[Dependent]:
    """Yield the open tasks that depend on papers, which are named as `supervision:3:notice`.

    `supervision:3:closing` names what closing that supervision ends or leaves planned.
    """
    for subject in map(Subject.parse, subjects):
        if subject.kind != "supervision":
            continue
        id, part = subject.part_key
        if part == Kind.CONCLUSION:
            yield from open_tasks(request, [conclusion_subject(id)])
        elif part == Kind.NOTICE:
            yield from _reports(request, outline_subject(id), "review.ends_with_notice")
        elif part == "closing":
            reports = _reports(request, outline_subject(id), "supervision.close_ends")
            yield from (report._replace(decidable=False) for report in reports)
            yield from _planned_visits(request, id)


def _planned_visits(request: PageRequest, id: int) -> Iterator[Dependent]:
    query = select(visits).filter_by(supervision=id, state=State.OPEN).order_by(visits.c.day)
    planned = fetch_all(request.db, FieldVisit, query.where(visits.c.day >= request.today))
    for visit in planned:
        detail = text(request.user.language, "supervision.close_visit", day=format_value(visit.day))
        yield Dependent(visit.place, f"{PATH}/visits/{visit.id}", detail)


def _reports(request: PageRequest, subject: str, warning_key: str) -> Iterator[Dependent]:
    """Yield the bodies' open tasks of reporting, for confirming an annulment or a closing.

    A report that is not handed in will be cancelled in any case, so it gets the warning
    `warning_key` and the user gets no choice about it.
    """
    query = select(tasks.c.id).filter_by(subject=subject).where(~store.HANDED_IN)
    owed = {f"{task_store.PATH}/{id}" for id in request.db.scalars(query)}
    warning = text(request.user.language, warning_key)
    for task in open_tasks(request, [subject]):
        yield (
            Dependent(task.title, task.path, f"{task.detail} {warning}")
            if task.path in owed
            else task
        )
