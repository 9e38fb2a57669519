"""Weeks and months, and when an entry takes place."""

from calendar import monthrange
from collections.abc import Sequence
from datetime import date, timedelta

from hub.catalogue import text
from office.kit.calendar_entries import CalendarEntry
from office.kit.fingerprints import fingerprint_of

DAY = timedelta(days=1)
YEAR = timedelta(days=366)


def week_of(day: date) -> tuple[date, date]:
    monday = day - day.weekday() * DAY
    return monday, monday + 6 * DAY


def week_title(language: str, first: date, last: date) -> str:
    year, week, _ = first.isocalendar()
    days = {"first": f"{first:%d/%m/%Y}", "last": f"{last:%d/%m/%Y}"}
    return text(language, "calendars.week_title", week=week, year=year, **days)


def month_of(day: date) -> tuple[date, date]:
    return day.replace(day=1), day.replace(day=monthrange(day.year, day.month)[1])


def overlaps(starts: str, ends: str, first: date, last: date) -> bool:
    """Return whether something that `starts` and `ends` at ISO times touches these days."""
    return bool(starts) and starts[:10] <= str(last) and max(starts, ends)[:10] >= str(first)


def by_day(
    entries: Sequence[CalendarEntry], first: date, last: date
) -> dict[date, list[CalendarEntry]]:
    """Return every day with its entries. A long entry appears on each of its days."""
    days = (first + offset * DAY for offset in range((last - first).days + 1))
    return {
        day: [entry for entry in entries if overlaps(entry.starts, entry.ends, day, day)]
        for day in days
    }


def hours_on(entry: CalendarEntry, day: date) -> str:
    """Return an entry's hours on a day: `08:00–11:30`, `08:00`, `–11:30`, or "" for all day."""
    starts = entry.starts[11:16] if entry.starts[:10] == str(day) else ""
    ends = entry.ends[11:16] if entry.ends[:10] == str(day) else ""
    return f"{starts}–{ends}".removesuffix("–")


def part_of_day(hours: str) -> str:
    """Return "morning", "afternoon", "evening" or "all" for a result of `hours_on`."""
    starts, _, ends = hours.partition("–")
    if not hours or (starts < "12:00" and ends > "14:00"):
        return "all"
    if starts < "12:00":
        return "morning"
    return "afternoon" if starts < "18:00" else "evening"


def wording_of(entry: CalendarEntry) -> str:
    """Return a fingerprint of an entry's title and attendees.

    A choice to share the entry more widely holds only while this stays the same. Time, place and
    chair may change without ending it, and so may which of the usual attendees are invited.
    """
    return fingerprint_of(f"{entry.title}\n{entry.usual_attendees or entry.attendees}")
