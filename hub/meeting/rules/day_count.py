"""Counting days as the law does: a limit that ends on a day off may end on the next workday."""

import re
from datetime import date, datetime, timedelta, timezone

from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.rules.national_calendar import is_working_day
from hub.meeting.rules.settings import USUAL_DAYS_OFF, Settings

HALL_ZONE = timezone(timedelta(hours=7))  # Viet Nam has one time, all year
_WEEKEND = (5, 6)
_ISO_DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
_YEARLY = re.compile(r"[0-9]{2}-[0-9]{2}")
_LONGEST_CALENDAR = 2000  # letters


def day_of(at: int) -> date:
    """Return the day on which something happened, by the hall's calendar."""
    return datetime.fromtimestamp(at // SECOND, HALL_ZONE).date()


def read_day(text: str) -> date:
    """Return the day an ISO text means, or raise UserError."""
    result = _day(text.strip())
    if result is None:
        raise UserError("wrong_day")
    return result


def _day(text: str) -> date | None:
    """Return the day an ISO text means; None when it means none."""
    try:
        return date.fromisoformat(text) if _ISO_DAY.fullmatch(text) else None
    except ValueError:
        return None


def is_day_off(day: date, days_off: str) -> bool:
    """Return whether nobody works on a day.

    A list that keeps the default days adds to the national calendar. Any other adds to weekends.
    """
    named = set(days_off.split())
    if named & {f"{day:%m-%d}", day.isoformat()}:
        return True
    if named.issuperset(USUAL_DAYS_OFF.split()):
        return not is_working_day(day)
    return day.weekday() in _WEEKEND


def is_calendar(text: str) -> bool:
    """Say whether a text is a list of days off: `MM-DD` for every year, `YYYY-MM-DD` for one."""
    days = (f"2000-{day}" if _YEARLY.fullmatch(day) else day for day in text.split())
    return len(text) <= _LONGEST_CALENDAR and all(_day(day) is not None for day in days)


def due_after(start: date, days: int, settings: Settings) -> date:
    """Return the last day of a limit of so many calendar days; the day it starts from is day 0."""
    end = start + timedelta(days=days)
    while settings.due_on_working_day and is_day_off(end, settings.days_off):
        end += timedelta(days=1)
    return end
