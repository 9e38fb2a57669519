"""Field visits in the calendars."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Connection, Select

from office.kit.calendar_entries import CalendarEntry, CalendarQuery
from office.kit.changes import version_column
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.rights import Actor, permitted
from office.kit.search.sources import joined
from office.oversight.supervision.permissions import READ, managed_by
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.visits import store
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.store import Visit
from office.oversight.supervision.visits.tables import visits


class _CalendarVisit(Visit, frozen=True):
    overseer: str
    readable: bool
    managed: bool
    version: int


def calendar_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    for workspace in (COUNCIL_WORK, DELEGATION_WORK):
        yield from call_in_workspace(workspace, lambda: list(_entries(connection, query)))


@cached_sql
def _visits(actor: Actor, first: date, last: date) -> Select[*tuple[Any, ...]]:
    rows = store.select_visits().add_columns(
        supervisions.c.overseer,
        permitted(actor, READ, supervisions).label("readable"),
        managed_by(actor).label("managed"),
        version_column(visits),
    )
    return rows.where(in_workspace(supervisions), visits.c.day.between(first, last))


def _entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    for visit in fetch_all(
        connection, _CalendarVisit, _visits(query.actor, query.first, query.last)
    ):
        names = [person["name"] for person in visit.going]
        mine = query.actor.person in store.people_on(visit)
        takes_notes = mine and store.is_in_council(
            query.actor.roles, lambda: query.site.posts_of(query.actor.person)
        )
        yield CalendarEntry(
            key=f"visit-{visit.id}",
            title=joined(store.title_of(query.language, visit), visit.title),
            starts=f"{visit.day}T{visit.departure}" if visit.departure else str(visit.day),
            place=visit.place,
            chair=names[0] if names else "",
            attendees=", ".join(names[1:]),
            bodies=(visit.overseer,) if visit.overseer else (),
            cancelled=visit.state == State.CANCELLED,
            sequence=visit.version if mine else 0,
            path=f"{store.PATH}/{visit.id}",
            own_path=f"{store.OWN}/{visit.id}" if takes_notes else "",
            mine=mine,
            readable=bool(visit.readable),
            shareable=bool(visit.managed),
        )
