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
from office.kit.rights import Actor, permitted
from office.kit.search.sources import joined
from office.supervision.permissions import READ, managed_by
from office.supervision.tables import supervisions
from office.supervision.visits import store
from office.supervision.visits.rules import State
from office.supervision.visits.tables import visits


def calendar_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    for workspace in (COUNCIL_WORK, DELEGATION_WORK):
        yield from call_in_workspace(workspace, lambda: list(_entries(connection, query)))


@cached_sql
def _visits(actor: Actor, first: date, last: date) -> Select[*tuple[Any, ...]]:
    rows = store.with_subject().add_columns(
        supervisions.c.overseer,
        permitted(actor, READ, supervisions).label("readable"),
        managed_by(actor).label("managed"),
        version_column(visits),
    )
    return rows.where(in_workspace(supervisions), visits.c.day.between(first, last))


def _entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    for row in connection.execute(_visits(query.actor, query.first, query.last)).all():
        names = [person["name"] for person in row.going]
        mine = query.actor.person in store.people_on(row)
        yield CalendarEntry(
            key=f"visit-{row.id}",
            title=joined(store.title_of(query.language, row), row.title),
            starts=f"{row.day}T{row.departure}" if row.departure else str(row.day),
            place=row.place,
            chair=names[0] if names else "",
            attendees=", ".join(names[1:]),
            bodies=(row.overseer,) if row.overseer else (),
            cancelled=row.state == State.CANCELLED,
            sequence=row.version if mine else 0,
            path=f"{store.PATH}/{row.id}",
            own_path=f"{store.OWN}/{row.id}",
            mine=mine,
            readable=bool(row.readable),
            shareable=bool(row.managed),
        )
