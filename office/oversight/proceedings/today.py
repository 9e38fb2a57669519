"""Reminds a meeting's secretary of papers that are still to be submitted."""

from collections.abc import Iterator
from datetime import timedelta

from sqlalchemy import select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.today import Todo
from office.oversight.proceedings.preparation import due_papers, is_prepared
from office.oversight.proceedings.tables import editions
from office.papers.outgoing.operations import STANDING
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import paper_path
from office.papers.paperwork.store import last_editions
from office.sessions.meetings.permissions import known_meetings

RECENT = timedelta(days=14)


def today(request: PageRequest) -> Iterator[Todo]:
    yield from _before_meetings(request)
    yield from _after_meetings(request)


def _before_meetings(request: PageRequest) -> Iterator[Todo]:
    language = request.user.language
    for number, outline in known_meetings(request).items():
        host = outline.host
        if not (host and is_prepared(host) and host.secretary == request.session.person):
            continue
        if outline.begun or outline.session.starts[:10] < str(request.today):
            continue
        papers = list(due_papers(request.db, number, outline))
        last = last_editions(request.db, [paper.subject for paper in papers])
        for paper in papers:
            submitted = paper.subject in last and last[paper.subject].state in STANDING
            if submitted or (paper.survey and paper.survey.day < request.today):
                continue
            yield Todo(
                title=text(language, "proceedings.notice" if paper.survey else "proceedings.plan"),
                detail=outline.session.name,
                path=paper_path(paper.subject),
                act=text(language, "proceedings.todo_act"),
                due=paper.due,
            )


def _after_meetings(request: PageRequest) -> Iterator[Todo]:
    held = {
        number: outline
        for number, outline in known_meetings(request).items()
        if outline.over and outline.session.starts >= str(request.today - RECENT)
        if (host := outline.host) and not host.instant and host.secretary == request.session.person
    }
    if not held:
        return
    query = select(outgoing.c.session).join(editions).where(outgoing.c.state.in_(STANDING))
    submitted = set(request.db.scalars(query.where(outgoing.c.session.in_(held))))
    language = request.user.language
    for number in sorted(held.keys() - submitted):
        yield Todo(
            title=text(language, "proceedings.todo", name=held[number].session.name),
            path=f"/office/meetings/{number}",
            act=text(language, "proceedings.todo_act"),
        )
