"""A session from a few of its events, for whoever needs its plan and not its proof."""

from collections.abc import Iterable

from msgspec import DecodeError, Raw, Struct, json
from sqlalchemy import Connection, select

from db import journal
from db.journal import Row
from hub.meeting.base import HALL, Stamp
from hub.meeting.questioning.office_holders import OfficeHolderListed
from hub.meeting.registry import decode_event
from hub.meeting.sitting.rooms import PresidingHandedOver
from hub.meeting.sitting.session import SessionPlanned
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import OfficeHolder
from hub.meeting.step import apply_event


def sketch_in(rows: Iterable[Row]) -> Meeting | None:
    """Return a session as far as the telling rows have it, people included; none if damaged."""
    meeting = Meeting()
    try:
        for row in rows:
            event = decode_event(row.body)
            if isinstance(event, PresidingHandedOver) and event.room != HALL:
                continue  # the room may have been added by an event that is not among the rows
            meeting = apply_event(meeting, event, Stamp(row.number, row.at, row.actor))
    except DecodeError, UnicodeDecodeError, LookupError:
        return None
    return meeting


def respondents_in(rows: Iterable[Row]) -> list[OfficeHolder]:
    """Return every entry that a session's list of respondents has had. The rows must be sound."""
    holders: list[OfficeHolder] = []
    for event in (decode_event(row.body) for row in rows):
        if isinstance(event, SessionPlanned):
            holders += event.plan.office_holders
        elif isinstance(event, OfficeHolderListed):
            holders.append(event.holder)
    return list(dict.fromkeys(holders))


class _Plan(Struct):
    host: dict[str, Raw] | None = None


class _FirstEvent(Struct):
    plan: _Plan | None = None


def council_journals(connection: Connection) -> list[int]:
    """Return the sessions' numbers without the bodies' private meetings, the oldest first."""
    numbers = journal.meetings(connection)
    first = select(journal.event.c.meeting, journal.event.c.body).where(
        journal.event.c.meeting.in_(numbers), journal.event.c.number == 1
    )
    private = {number for number, body in connection.execute(first) if _has_host(body)}
    return [number for number in numbers if number not in private]


def _has_host(body: bytes) -> bool:
    try:
        plan = json.decode(body, type=_FirstEvent).plan
    except DecodeError, UnicodeDecodeError:
        return False  # whoever replays the journal reports the damage
    return plan is not None and plan.host is not None
