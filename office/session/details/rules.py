"""When a session is put on other days its sittings go along."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.sitting.convening import DAY, CorrectSitting

if TYPE_CHECKING:
    from collections.abc import Mapping

    from hub.meeting.state.meeting import Meeting, Session, Sitting


def astray(meeting: Meeting, session: Session) -> list[Sitting]:
    """Return the sittings planned before the session's first day or after its last."""
    first, last = session.starts, session.ends or date.max.isoformat()
    dated = (one for one in meeting.sittings.values() if one.starts)
    return [one for one in dated if not first <= one.starts[:DAY] <= last]


def moved_along(meeting: Meeting, details: Mapping[str, str]) -> list[CorrectSitting]:
    """Return the sittings moved as far as the first day, if that alone makes all of them fit."""
    was, new = meeting.session, replace(meeting.session, **details)
    if not (was.starts and new.ends and astray(meeting, new)):
        return []
    first = _day(was.starts)
    dated = [one for one in meeting.sittings.values() if one.starts]
    days = [_day(time) - first for one in dated for time in (one.starts, one.ends) if time]
    if min(days).days < 0 or max(days) > _day(new.ends) - _day(new.starts):
        return []
    return [_moved(one, _day(new.starts) - first) for one in dated]


def _moved(sitting: Sitting, by: timedelta) -> CorrectSitting:
    times = {"starts": sitting.starts, "ends": sitting.ends}
    details = {key: f"{_day(time) + by}{time[DAY:]}" for key, time in times.items() if time}
    day = _day(sitting.starts)  # a sitting without a title of its own was named after its day
    title = sitting.title.replace(f"{day:%d/%m/%Y}", f"{day + by:%d/%m/%Y}")
    return CorrectSitting(sitting=sitting.id, details=details | {"title": title})


def _day(time: str) -> date:
    return date.fromisoformat(time[:DAY])
