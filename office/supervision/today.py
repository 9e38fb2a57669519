"""Supervisions on "Việc hôm nay" and in the search."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import true

from hub.web.rendering import may_see
from office.kit.rights import actor_of
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.today import Todo
from office.supervision import records
from office.supervision.dossier import overseer_of, say
from office.supervision.rights import PATH, in_delegation, kept_by
from office.supervision.tables import papers, supervisions
from office.supervision.telling import Told

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask

AHEAD = timedelta(days=14)


def today(ask: Ask) -> Iterator[Todo]:
    """For whoever entered or leads one. Late and held tasks have todos of their own."""
    actor = actor_of(ask)
    own = (supervisions.c.owner == actor.person) | in_delegation(actor, "head", "deputy")
    which = own, kept_by(actor), supervisions.c.closed_on.is_(None)
    with ask.site.office.connect() as connection:
        found = records.standings(connection, ask.today, *which)
    for told in (Told(ask.here.language, one) for one in found):
        step, due = told.next, told.it.owed[1] if told.it.owed else None
        if step and not told.it.held and (due <= ask.today + AHEAD if due else not step.waiting):
            yield Todo(
                title=told.say("todo", title=told.row["title"]),
                detail=told.phrase,
                path=step.path if may_see(ask.site, ask.here, step.path) else told.path,
                act=step.label,
                due=due,
                waiting=step.waiting,
            )


def _hit(row: Any) -> Hit:
    about = joined(overseer_of("vi", row._mapping), row.basis, row.scope)
    return Hit(row.title, f"{PATH}/{row.id}", about, day=row.first_day)


def _paper_hit(row: Any) -> Hit:
    title = joined(say(f"supervision.kind_{row.kind}"), row.notation)
    return Hit(title, f"{PATH}/{row.supervision}/papers/{row.kind}", row.fixed, day=row.day)


SEARCH = (
    TableSearch("supervision.one", supervisions, _hit, lambda _: true()),
    TableSearch("supervision.paper", papers, _paper_hit, lambda _: papers.c.day.is_not(None)),
)
