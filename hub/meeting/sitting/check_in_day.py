"""Until a sitting opens, a check-in is not taken before its day, and lasts only for that day."""

from datetime import datetime, time, timedelta

from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.kinds import Mark, Stage
from hub.meeting.rules.day_count import HALL_ZONE, day_of
from hub.meeting.state.meeting import Attendance, Meeting, Sitting

MIN_VALIDITY = 3 * 3600 * SECOND  # for a sitting that opens just after midnight


def is_bound_to_day(meeting: Meeting, sitting: Sitting) -> bool:
    """Say whether the day matters. A rehearsal or a running demonstration skips the nights."""
    played = meeting.mark is Mark.REHEARSAL or (meeting.demonstration and meeting.sitting)
    return sitting.stage is Stage.PLANNED and not played


def refuse_before_day(meeting: Meeting, sitting: Sitting, now: int) -> None:
    if is_bound_to_day(meeting, sitting) and _is_before_day(meeting, sitting, now):
        raise UserError("check_in_too_early", day="/".join(sitting.starts[:10].split("-")[::-1]))


def expiry(meeting: Meeting, sitting: Sitting, entry: Attendance) -> int:
    """Return when an arrival expires: at once for a check-in whose sitting is on a later day."""
    at = entry.at
    if entry.how != "clerk" and _is_before_day(meeting, sitting, at):
        return at
    hour = meeting.hours.of(at)
    midnight = datetime.combine(day_of(hour) + timedelta(days=1), time(), HALL_ZONE)
    return at + max(MIN_VALIDITY, int(midnight.timestamp()) * SECOND - hour)


def _is_before_day(meeting: Meeting, sitting: Sitting, at: int) -> bool:
    # A server whose clock has fallen behind its journal must not lock the delegates out.
    return day_of(max(at, meeting.hours.of(at))).isoformat() < sitting.starts[:10]
