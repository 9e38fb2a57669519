"""Supervisions on "Việc hôm nay" and in the search."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from hub.web.rendering import may_see
from office.kit.council.workspace_sql import in_workspace
from office.kit.rights import actor_of
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.today import Todo
from office.paperwork.drafts import paper_path, say
from office.supervision import store
from office.supervision.dossier import overseer_of
from office.supervision.permissions import PATH, in_delegation, managed_by, readable
from office.supervision.progress import StatusText
from office.supervision.rules import paper_subject
from office.supervision.tables import papers, supervisions

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.requests import PageRequest

AHEAD = timedelta(days=14)


def today(request: PageRequest) -> Iterator[Todo]:
    """For whoever entered or leads one. Late and held tasks have todos of their own."""
    actor = actor_of(request)
    own = (supervisions.c.owner == actor.person) | in_delegation(actor, "head", "deputy")
    which = own, in_workspace(supervisions), managed_by(actor), supervisions.c.closed_on.is_(None)
    with request.site.office.connect() as connection:
        results = store.load_statuses(connection, request.today, *which)
    for status_text in (StatusText(request.user.language, status) for status in results):
        step, due = status_text.next, status_text.it.owed[1] if status_text.it.owed else None
        if (
            step
            and not status_text.it.held
            and (due <= request.today + AHEAD if due else not step.waiting)
        ):
            yield Todo(
                title=status_text.say("todo", title=status_text.row["title"]),
                detail=status_text.phrase,
                path=step.path
                if may_see(request.site, request.user, step.path)
                else status_text.path,
                act=step.label,
                due=due,
                waiting=step.waiting,
            )


def _hit(row: Any) -> Hit:
    about = joined(overseer_of("vi", row._mapping), row.basis, row.scope)
    return Hit(row.title, f"{PATH}/{row.id}", about, day=row.first_day)


def _paper_hit(row: Any) -> Hit:
    title = joined(say(f"outgoing.type_{row.kind}"), row.notation)
    return Hit(title, paper_path(paper_subject(row.supervision, row.kind)), row.fixed, day=row.day)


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
