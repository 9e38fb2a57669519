"""A session from a few of its events, for whoever needs its plan and not its proof."""

from collections.abc import Iterable

from msgspec import DecodeError

from db.journal import Row
from hub.meeting.base import Stamp
from hub.meeting.registry import decode_event
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import happen


def sketch_in(rows: Iterable[Row]) -> Meeting | None:
    """Return a session as far as the telling rows have it, people included; none if damaged."""
    meeting = Meeting()
    try:
        for row in rows:
            meeting = happen(meeting, decode_event(row.body), Stamp(row.number, row.at, row.actor))
    except (DecodeError, UnicodeDecodeError, LookupError):
        return None
    return meeting
