"""Voters' meetings in the calendars."""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from office.kit.calendar_entries import Audience, CalendarEntry, CalendarQuery
from office.kit.changes import version_column
from office.kit.council.workspace import (
    COUNCIL_WORK,
    call_in_workspace,
)
from office.kit.rights import may
from office.kit.rights.tables import unit
from office.petitions.meetings import store
from office.petitions.meetings.inviting import leavers
from office.petitions.meetings.rules import Stage
from office.petitions.meetings.tables import invitations
from office.petitions.permissions import KEEP, READ
from office.petitions.tables import meetings


def calendar_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    rows = (
        select(meetings, unit.c.name.label("group"), invitations.c.roster, version_column(meetings))
        .outerjoin(unit, unit.c.id == meetings.c.unit)
        .outerjoin(invitations, invitations.c.id == meetings.c.id)
        .where(meetings.c.day.between(query.first, query.last))
    )
    for row in connection.execute(rows).all():
        mine = any(person["id"] == query.actor.person for person in row.roster or ())
        mine = mine and not leavers(connection, row, [query.actor.person])
        starts = f"{row.day}T{row.hour}" if row.hour else str(row.day)
        yield CalendarEntry(
            key=f"voter-meeting-{row.id}",
            title=store.title_of(query.language, row),
            starts=starts,
            ends=store.ends_of(row),
            place=store.venue_of(query.language, row),
            attendees=row.group or row.delegates,
            bodies=(row.group,) if row.group else (),
            cancelled=row.state == Stage.CANCELLED,
            tentative=bool(row.commune) and row.state in (Stage.PLANNED, Stage.DECLINED),
            sequence=row.version if mine else 0,
            path=f"{store.PATH}/{row.id}",
            own_path=f"{store.OWN}/{row.id}",
            audience=Audience.COUNCIL if row.workspace == COUNCIL_WORK else Audience.PRIVATE,
            mine=mine,
            readable=call_in_workspace(row.workspace, may, query.actor, READ, row),
            shareable=may(query.actor, KEEP, row),
        )
