"""Supervisions on the user's page of to-dos ("Việc hôm nay") and in the search."""

from collections.abc import Iterator
from datetime import timedelta
from typing import Any

from sqlalchemy import Row

from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.council.workspace_sql import in_workspace
from office.kit.rights import actor_of
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.today import Todo
from office.oversight.supervision import store
from office.oversight.supervision.dossier import overseer_of
from office.oversight.supervision.permissions import PATH, in_delegation, managed_by, readable
from office.oversight.supervision.progress import StatusText
from office.oversight.supervision.rules import paper_subject
from office.oversight.supervision.tables import Supervision, SupervisionPaper, papers, supervisions
from office.papers.paperwork.drafts import paper_path, say

AHEAD = timedelta(days=14)


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield the next action on each open supervision that the user entered or leads.

    Tasks that are late or held back have to-dos of their own.
    """
    actor = actor_of(request)
    own = (supervisions.c.owner == actor.person) | in_delegation(actor, "head", "deputy")
    which = own, in_workspace(supervisions), managed_by(actor), supervisions.c.closed_on.is_(None)
    statuses = store.load_statuses(request.db, request.today, *which)
    for status in statuses:
        status_text = StatusText(request.user.language, status)
        step = status_text.next
        if step is None or status.held:
            continue
        due = status.owed[1] if status.owed else None
        is_pressing = due <= request.today + AHEAD if due else not step.waiting
        if is_pressing:
            may_open = may_see(request.site, request.user, step.path)
            yield Todo(
                title=status_text.say("todo", title=status.supervision.title),
                detail=status_text.phrase,
                path=step.path if may_open else status_text.path,
                act=step.label,
                due=due,
                waiting=step.waiting,
            )


def _hit(row: Row[Any]) -> Hit:
    supervision = Supervision.from_row(row)
    closed = say("supervision.step_closed") if supervision.closed_on else ""
    about = joined(closed, overseer_of("vi", supervision), supervision.basis, supervision.scope)
    return Hit(supervision.title, f"{PATH}/{supervision.id}", about, day=supervision.first_day)


def _paper_hit(row: Row[Any]) -> Hit:
    paper = SupervisionPaper.from_row(row)
    title = joined(say(f"outgoing.type_{paper.kind}"), paper.notation)
    path = paper_path(paper_subject(paper.supervision, paper.kind))
    return Hit(title, path, paper.fixed, day=paper.day)


SEARCH = (
    TableSearch(
        "supervision.one",
        supervisions,
        _hit,
        lambda request: supervisions.c.id.in_(readable(request)),
    ),
    TableSearch(
        "supervision.paper",
        papers,
        _paper_hit,
        lambda request: papers.c.day.is_not(None) & papers.c.supervision.in_(readable(request)),
    ),
)
