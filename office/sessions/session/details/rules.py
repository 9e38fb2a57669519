"""Moves a session's sittings, and updates their titles, when the session moves to other days."""

import re
from collections.abc import Mapping
from datetime import date, timedelta

from msgspec.structs import replace

from hub.meeting.sitting.session_changes import DAY, CorrectSitting
from hub.meeting.state.meeting import Meeting, Session, Sitting
from office.kit.text import capfirst

# "25/01", "25-1-2027", "25.01.27", "25 tháng 01 năm 2027"
DATE = re.compile(
    r"(?<![\d/.:])(\d\d?)([/.-]| tháng )(\d\d?)(?:(\2| năm )(\d{4}|\d\d))?(?![\d/h:])", re.I
)
WEEKDAYS = ("thứ Hai", "thứ Ba", "thứ Tư", "thứ Năm", "thứ Sáu", "thứ Bảy", "Chủ nhật")
NOON = "12:00"


def sittings_outside(meeting: Meeting, session: Session) -> list[Sitting]:
    first, last = session.starts, session.ends or date.max.isoformat()
    dated = (sitting for sitting in meeting.sittings.values() if sitting.starts)
    return [sitting for sitting in dated if not first <= sitting.starts[:DAY] <= last]


def sitting_moves(meeting: Meeting, details: Mapping[str, str]) -> list[CorrectSitting]:
    """Return the commands that move each sitting as far as the session's first day moves.

    There are none if the sittings fit the new days already, or would not fit after the move.
    """
    was, new = meeting.session, replace(meeting.session, **details)
    if not (was.starts and new.ends and sittings_outside(meeting, new)):
        return []
    first = _day(was.starts)
    dated = [sitting for sitting in meeting.sittings.values() if sitting.starts]
    days = [
        _day(time) - first for sitting in dated for time in (sitting.starts, sitting.ends) if time
    ]
    if min(days).days < 0 or max(days) > _day(new.ends) - _day(new.starts):
        return []
    return [_move_command(sitting, _day(new.starts) - first) for sitting in dated]


def _move_command(sitting: Sitting, by: timedelta) -> CorrectSitting:
    times = {"starts": sitting.starts, "ends": sitting.ends}
    details = {key: f"{_day(time) + by}{time[DAY:]}" for key, time in times.items() if time}
    title = update_title(sitting.title, sitting.starts, details["starts"])
    return CorrectSitting(sitting=sitting.id, details=details | {"title": title})


def update_title(title: str, was: str, now: str) -> str:
    """Return a moved sitting's title: its old date, weekday and half of the day are replaced."""
    if not (was and now[:1].isdecimal()):  # without a day, the command refuses it
        return title
    old, new = _day(was), _day(now)

    def redated(match: re.Match[str]) -> str:
        day, gap, month, year_gap, year = match.groups()
        if (int(day), int(month)) != (old.day, old.month):
            return match[0]
        ending = year_gap + str(new.year)[-len(year) :] if year else ""
        return f"{new.day:0{len(day)}}{gap}{new.month:0{len(month)}}{ending}"

    title = DATE.sub(redated, title)
    if old.weekday() != new.weekday():
        # "Phiên thứ hai" and "ngày làm việc thứ hai" count sittings and days.
        before = r"(^|[,(–-] ?|(?:sáng|chiều|tối) )"
        weekday = rf"{before}(?:{WEEKDAYS[old.weekday()]}|thứ {old.weekday() + 2})\b"
        name = WEEKDAYS[new.weekday()]
        first = capfirst(name)
        title = re.sub(
            weekday, lambda match: match[1] + name if match[1] else first, title, flags=re.I
        )
    halves = ["sáng" if time[DAY + 1 :] < NOON else "chiều" for time in (was, now) if time[DAY:]]
    if len(set(halves)) > 1:
        title = title.replace(halves[0], halves[1]).replace(halves[0].title(), halves[1].title())
    return title


def _day(time: str) -> date:
    return date.fromisoformat(time[:DAY])
