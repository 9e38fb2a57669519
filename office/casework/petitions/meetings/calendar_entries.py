"""Voters' meetings in the calendars."""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from office.casework.petitions.meetings import store
from office.casework.petitions.meetings.inviting import leavers
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.meetings.tables import invitations
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.tables import meetings
from office.kit.calendar_entries import Audience, CalendarEntry, CalendarQuery
from office.kit.changes import version_column
from office.kit.council.workspace import (
    COUNCIL_WORK,
    call_in_workspace,
)
from office.kit.database.records import fetch_all
from office.kit.rights import may
from office.kit.rights.tables import unit


class CalendarMeeting(store.MeetingWithGroup, frozen=True):
    roster: list[dict[str, str]] | None
    version: int


def calendar_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    rows = (
        select(meetings, unit.c.name.label("group"), invitations.c.roster, version_column(meetings))
        .outerjoin(unit, unit.c.id == meetings.c.unit)
        .outerjoin(invitations, invitations.c.id == meetings.c.id)
        .where(meetings.c.day.between(query.first, query.last))
    )
    for meeting in fetch_all(connection, CalendarMeeting, rows):
        mine = any(person["id"] == query.actor.person for person in meeting.roster or ())
        mine = mine and not leavers(connection, meeting, [query.actor.person])
        starts = f"{meeting.day}T{meeting.hour}" if meeting.hour else str(meeting.day)
        yield CalendarEntry(
            key=f"voter-meeting-{meeting.id}",
            title=store.title_of(query.language, meeting),
            starts=starts,
            ends=store.ends_of(meeting),
            place=store.venue_of(query.language, meeting),
            attendees=meeting.group or meeting.delegates,
            bodies=(meeting.group,) if meeting.group else (),
            cancelled=meeting.state == Stage.CANCELLED,
            tentative=bool(meeting.commune) and meeting.state in (Stage.PLANNED, Stage.DECLINED),
            sequence=meeting.version if mine else 0,
            path=f"{store.PATH}/{meeting.id}",
            own_path=f"{store.OWN}/{meeting.id}",
            audience=Audience.COUNCIL if meeting.workspace == COUNCIL_WORK else Audience.PRIVATE,
            mine=mine,
            readable=call_in_workspace(meeting.workspace, may, query.actor, READ, meeting),
            shareable=may(query.actor, KEEP, meeting),
        )
