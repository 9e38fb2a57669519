"""An issued conclusion and notice as sources of tasks."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from office.kit.formats import parse_id
from office.kit.hooks import Dependent, Origin, Passage
from office.kit.tables.cells import format_value
from office.official.prose import demands_in
from office.paperwork.drafts import say
from office.supervision import store
from office.supervision.permissions import PATH, holds, managed_by
from office.supervision.rules import Kind, conclusion_subject, outline_subject
from office.supervision.visits.rules import State
from office.supervision.visits.tables import visits
from office.tasks import store as task_store
from office.tasks.review.queries import open_tasks
from office.tasks.rules import Source
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from sqlalchemy import Connection

    from hub.web.requests import PageRequest
    from office.kit.rights import Actor


def passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    id = parse_id(key)
    paper = store.papers_of(connection, id).get(Kind.CONCLUSION)
    if not (paper and paper.day) or (actor and not holds(connection, id, managed_by(actor))):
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
    """No user gives tasks from an outline: the notice does."""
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
    """Yield the open tasks of papers, which are named as `supervision:3:notice`.

    `supervision:3:closing` names what closing that supervision ends or leaves planned.
    """
    for subject in subjects:
        match subject.split(":"):
            case "supervision", id, Kind.CONCLUSION:
                yield from open_tasks(request, [conclusion_subject(int(id))])
            case "supervision", id, Kind.NOTICE:
                yield from _reports(request, outline_subject(int(id)), "review.ends_with_notice")
            case "supervision", id, "closing":
                reports = _reports(request, outline_subject(int(id)), "supervision.close_ends")
                yield from (report._replace(decidable=False) for report in reports)
                yield from _planned_visits(request, int(id))


def _planned_visits(request: PageRequest, id: int) -> Iterator[Dependent]:
    query = select(visits).filter_by(supervision=id, state=State.OPEN).order_by(visits.c.day)
    with request.site.office.connect() as connection:
        rows = connection.execute(query.where(visits.c.day >= request.today)).all()
    for row in rows:
        detail = text(request.user.language, "supervision.close_visit", day=format_value(row.day))
        yield Dependent(row.place, f"{PATH}/visits/{row.id}", detail)


def _reports(request: PageRequest, subject: str, warning_key: str) -> Iterator[Dependent]:
    """A report that is still owed ends in any case, so there is nothing to choose."""
    query = select(tasks.c.id).filter_by(subject=subject).where(~store.HANDED_IN)
    with request.site.office.connect() as connection:
        owed = {f"{task_store.PATH}/{id}" for id in connection.scalars(query)}
    warning = text(request.user.language, warning_key)
    for task in open_tasks(request, [subject]):
        yield (
            Dependent(task.title, task.path, f"{task.detail} {warning}")
            if task.path in owed
            else task
        )
