"""Reads and writes meetings, and knows their groups and rounds."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_once, changes_of
from office.kit.derived_columns import keys_of
from office.kit.rights.tables import unit
from office.kit.search.sources import joined
from office.kit.written import id_in
from office.petitions import records as petition_records
from office.petitions.likeness.lineage import UNSENT
from office.petitions.meetings.rules import OPEN, Stage, check_step, natural
from office.petitions.tables import meetings, petitions

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = "/office/voter-meetings"
TYPING = f"{PATH}/typing"
HOSTING = f"{PATH}/hosting"
OWN = "/my/meetings"
MOST = 500  # meetings on one page; a province has about 130 a round
ROUND_LASTS = timedelta(days=60)


def where(connection: Connection, *which: ColumnElement[bool]) -> list[Row[Any]]:
    """Return meetings in the order of time, each with its `group`'s name."""
    named = select(meetings, unit.c.name.label("group")).outerjoin(unit).where(*which)
    ordered = named.order_by(meetings.c.day, meetings.c.hour, meetings.c.id)
    return list(connection.execute(ordered.limit(MOST)))


def read(connection: Connection, meeting: int) -> Row[Any]:
    if found := where(connection, meetings.c.id == meeting):
        return found[0]
    raise Refused("doors.no_page")


def asked_for(connection: Connection, ask: Ask) -> Row[Any]:
    return read(connection, id_in(ask.path["id"]))


def title_of(language: str, row: Row[Any]) -> str:
    if row.place:
        return text(language, "meetings.at", place=row.place)
    return text(language, "meetings.at_distance")


def when_of(row: Row[Any]) -> str:
    return f"{row.hour} {row.day:%d/%m/%Y}"


def venue_of(language: str, row: Row[Any]) -> str:
    return joined(text(language, "meetings.online") if row.online else "", row.venue) or row.place


def add(c: Change, **values: Any) -> int:
    blank = dict.fromkeys(("place", "venue", "link", "delegates", "note"), "")
    usual = {"owner": c.by.actor, "state": Stage.PLANNED, "online": False}
    return int(c.insert(meetings, **blank | usual | values))


def amend(c: Change, row: Row[Any], values: dict[str, Any]) -> None:
    """Save a meeting. Its petitions follow, unless they are sent or were corrected by hand."""
    moved = any(values[name] != row._mapping[name] for name in ("day", "hour", "place"))
    again = {"state": Stage.PLANNED} if moved and row.state in OPEN else {}
    c.update(meetings, row.id, **values, **again)
    today = hall_time(c.now).date()
    before, after = filled_in(row, today), filled_in(read(c.connection, row.id), today)
    own = select(petitions).filter_by(meeting=row.id).where(petitions.c.state.in_(UNSENT))
    for one in c.connection.execute(own).mappings().all() if before != after else ():
        follows = {name: after[name] for name in after if one[name] == before[name]}
        petition_records.amend(c, one["id"], **follows)


def filled_in(row: Row[Any], today: date) -> dict[str, Any]:
    """Return the columns that a petition takes from its meeting."""
    same = {name: row._mapping[name] for name in ("round", "session", "commune", "place")}
    return same | {"meeting": row.id, "received": min(row.day, today)}


def move(c: Change, row: Row[Any], stage: Stage) -> None:
    check_step(row.state, stage)
    spoken = select(petitions.c.id).filter_by(meeting=row.id).limit(1)
    if stage is Stage.CANCELLED and c.connection.scalar(spoken):
        raise Refused("meetings.has_petitions")
    c.update(meetings, row.id, state=stage)


def undo(ask: Ask) -> None:
    """Take back the act that the form of the undo strip names."""

    def work(c: Change) -> bool:
        for made in changes_of(c.connection, ask.form["undo"], ask.session.person):
            c.undo(made)
        return True

    act_once(ask, work)


def groups(connection: Connection, ask: Ask) -> list[str]:
    """Return the names of the delegates' groups: those among the units, and the session's."""
    alive = unit.c.last_day.is_(None) | (unit.c.last_day >= ask.today)
    units = connection.scalars(select(unit.c.name).filter_by(kind="group").where(alive))
    return sorted({*units, *(one.name for one in ask.site.at_hand().groups.values())}, key=natural)


def group_unit(c: Change, name: str) -> int | None:
    """Return a group's unit; a group that only the session knew becomes one."""
    if not name:
        return None
    row = {"kind": "group", "name": name, "first_day": None}
    known = select(unit.c.id).filter_by(kind="group", name=name).order_by(unit.c.id.desc())
    return c.connection.scalar(known) or int(c.insert(unit, **row, **keys_of(unit, row)))


def usual_round(connection: Connection, ask: Ask) -> str:
    """Return the round under way, or else the one before the session at hand."""
    since = ask.today - ROUND_LASTS
    for table, day in ((meetings, meetings.c.day), (petitions, petitions.c.received)):
        recent = select(table.c.round).where(day >= since, table.c.round != "")
        if found := connection.scalar(recent.order_by(day.desc()).limit(1)):
            return str(found)
    name, language = ask.site.at_hand().session.name, ask.site.doors.settings.language
    return name and text(language, "meetings.round_before", session=name)


def session_of(connection: Connection, ask: Ask, round: str) -> int | None:
    """Return the session that a round belongs to; a new round is for the one at hand."""
    for table in (meetings, petitions):
        known = select(table.c.session).filter_by(round=round).limit(1)
        if found := connection.execute(known).first():
            return found.session and int(found.session)
    return ask.site.sessions.current()
