"""Reads and writes meetings, and knows their groups and rounds.

The session at hand is the one that the request works in.
"""

from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from typing import Any, TypedDict, Unpack

from msgspec import structs
from sqlalchemy import ColumnElement, Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store as petition_records
from office.casework.petitions.likeness.lineage import UNSENT
from office.casework.petitions.meetings.rules import OPEN, Stage, check_step, natural_key
from office.casework.petitions.tables import VoterMeeting, meetings, petitions
from office.kit.acts import run_idempotent, undoable_changes
from office.kit.changes import Change
from office.kit.council.workspace import (
    COUNCIL_WORK,
    for_delegation,
)
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.derived_columns import derived_values
from office.kit.formats import parse_id
from office.kit.rights.tables import unit
from office.kit.search.sources import joined
from office.kit.workspaces import (
    delegation_unit,
)

PATH = "/office/voter-meetings"
TYPING = f"{PATH}/typing"
HOSTING = f"{PATH}/hosting"
OWN = "/my/meetings"
MOST = 500  # meetings on one page; a province has about 130 a round
ROUND_LASTS = timedelta(days=60)


class MeetingColumns(TypedDict, total=False):
    owner: str
    unit: int | None
    round: str
    session: int | None
    day: date
    hour: str
    ends: str
    commune: int | None
    place: str
    venue: str
    online: bool
    link: str
    delegates: str
    voters: int | None
    state: str
    note: str
    workspace: str


class MeetingWithGroup(VoterMeeting, frozen=True):
    group: str | None


def list_meetings(connection: Connection, *which: ColumnElement[bool]) -> list[MeetingWithGroup]:
    return list_in_any_workspace(connection, in_workspace(meetings), *which)


def list_in_any_workspace(
    connection: Connection, *which: ColumnElement[bool]
) -> list[MeetingWithGroup]:
    query = select(meetings, unit.c.name.label("group")).outerjoin(unit).where(*which)
    ordered = query.order_by(meetings.c.day, meetings.c.hour, meetings.c.id)
    return fetch_all(connection, MeetingWithGroup, ordered.limit(MOST))


def read(connection: Connection, meeting: int) -> MeetingWithGroup:
    """Return a meeting, or raise NotFound. The caller checks the user's rights."""
    if rows := list_in_any_workspace(connection, meetings.c.id == meeting):
        return rows[0]
    raise NotFound


def get_meeting(connection: Connection, request: PageRequest) -> MeetingWithGroup:
    return read(connection, parse_id(request.path["id"]))


def title_of(language: str, meeting: VoterMeeting) -> str:
    if meeting.place:
        return text(language, "meetings.at", place=meeting.place)
    return text(language, "meetings.at_distance")


def when_of(meeting: VoterMeeting) -> str:
    return f"{meeting.hour} {meeting.day:%d/%m/%Y}"


def hours_of(meeting: VoterMeeting) -> str:
    return f"{meeting.hour}–{meeting.ends}" if meeting.ends else meeting.hour


def ends_of(meeting: VoterMeeting) -> str:
    """Return the end as an ISO time, or "" if the clerk gave none."""
    return f"{meeting.day}T{meeting.ends}" if meeting.ends else ""


def venue_of(language: str, meeting: VoterMeeting) -> str:
    """Return the venue, marked if the meeting is online, or else the commune."""
    return (
        joined(text(language, "meetings.online") if meeting.online else "", meeting.venue)
        or meeting.place
    )


def add(tx: Change, **values: Unpack[MeetingColumns]) -> int:
    blank = dict.fromkeys(("place", "venue", "link", "delegates", "note"), "")
    usual = {"owner": tx.by.actor, "state": Stage.PLANNED, "online": False}
    row: dict[str, object] = {**blank, **usual, **values}
    return int(tx.insert(meetings, **row))


def amend(tx: Change, meeting: VoterMeeting, **values: Unpack[MeetingColumns]) -> None:
    """Update a meeting. If its time or place changes, the commune must confirm it again.

    Its petitions follow, unless they are sent or were corrected by hand.
    """
    wanted = structs.replace(meeting, **values)
    moved = (wanted.day, wanted.hour, wanted.place) != (meeting.day, meeting.hour, meeting.place)
    again = {"state": Stage.PLANNED} if moved and meeting.state in OPEN else {}
    tx.update(meetings, meeting.id, **values, **again)
    today = localtime(tx.now).date()
    before, after = (
        inherited_columns(meeting, today),
        inherited_columns(read(tx.connection, meeting.id), today),
    )
    if before == after:
        return
    unsent = petitions.c.meeting == meeting.id, petitions.c.state.in_(UNSENT)
    for petition in petition_records.list_petitions(tx.connection, *unsent):
        follows = {name: after[name] for name in after if getattr(petition, name) == before[name]}
        petition_records.amend(tx, petition.id, **follows)


def inherited_columns(meeting: VoterMeeting, today: date) -> dict[str, Any]:
    same = {name: getattr(meeting, name) for name in ("round", "session", "commune", "place")}
    return same | {"meeting": meeting.id, "received": min(meeting.day, today)}


def move(tx: Change, meeting: VoterMeeting, stage: Stage) -> None:
    """Move a meeting to another stage. One that has petitions cannot be cancelled."""
    check_step(meeting.state, stage)
    spoken = select(petitions.c.id).filter_by(meeting=meeting.id).limit(1)
    if stage is Stage.CANCELLED and tx.connection.scalar(spoken):
        raise UserError("meetings.has_petitions")
    tx.update(meetings, meeting.id, state=stage)


def undo(request: PageRequest, undo_one: Callable[[Change, int], object] = Change.undo) -> None:
    """Undo each change of the user's action that the form's field `undo` names."""

    def work(tx: Change) -> bool:
        for change in undoable_changes(tx.connection, request.form["undo"], request.session.person):
            undo_one(tx, change)
        return True

    run_idempotent(request, work)


def groups(connection: Connection, request: PageRequest) -> list[str]:
    """Return the names of the delegates' groups: those among the units, and the session's."""
    if for_delegation():
        return list(
            connection.scalars(select(unit.c.name).filter_by(id=delegation_unit(connection)))
        )
    alive = unit.c.last_day.is_(None) | (unit.c.last_day >= request.today)
    units = connection.scalars(select(unit.c.name).filter_by(kind="group").where(alive))
    return sorted(
        {*units, *(group.name for group in request.site.council_session().groups.values())},
        key=natural_key,
    )


def group_unit(tx: Change, name: str) -> int | None:
    if for_delegation():
        return delegation_unit(tx.connection)
    if not name:
        return None
    row = {"kind": "group", "name": name, "first_day": None}
    query = select(unit.c.id).filter_by(kind="group", name=name).order_by(unit.c.id.desc())
    return tx.connection.scalar(query) or int(tx.insert(unit, **row, **derived_values(unit, row)))


def round_under_way(connection: Connection, today: date) -> str:
    """Return the round of the latest recent meeting or petition, or "" if there is none."""
    since = today - ROUND_LASTS
    for table, day in ((meetings, meetings.c.day), (petitions, petitions.c.received)):
        recent = select(table.c.round).where(day >= since, table.c.round != "", in_workspace(table))
        if result := connection.scalar(recent.order_by(day.desc()).limit(1)):
            return str(result)
    return ""


def usual_round(connection: Connection, request: PageRequest) -> str:
    """Return the round under way, or else the one before the session at hand."""
    if result := round_under_way(connection, request.today):
        return result
    if for_delegation():
        return ""
    schedule, name = request.site.sessions.schedule(), request.site.council_session().session.name
    before = partial(text, request.site.auth.settings.language, "meetings.round_before")
    cited = schedule.names.get(schedule.council or 0, name)
    # A round that this session got before the council had a second term keeps its name.
    used = (
        select(table.c.id).filter_by(round=before(session=name), session=schedule.council).limit(1)
        for table in (meetings, petitions)
    )
    keeps_name = cited == name or any(map(connection.scalar, used))
    return name and before(session=name if keeps_name else cited)


def session_of(connection: Connection, request: PageRequest, round: str) -> int | None:
    """Return the session that a round belongs to; a new round is for the one at hand."""
    if for_delegation():  # its rounds follow the National Assembly's sessions
        return None
    for table in (meetings, petitions):
        query = select(table.c.session).filter_by(round=round, workspace=COUNCIL_WORK).limit(1)
        if row := connection.execute(query).first():
            return row.session and int(row.session)
    return request.site.sessions.schedule().council
