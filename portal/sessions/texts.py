"""Formats days, durations and the names of delegates' groups for the pages of sessions."""

from datetime import date

from office.casework.petitions.meetings.rules import short_group
from office.kit.files.attachments import AttachmentPanel
from office.kit.rendering import hours
from office.kit.search.sources import joined


def day_of(planned: str) -> date | None:
    return date.fromisoformat(planned[:10]) if planned else None


def short_day(day: date) -> str:
    return f"{day.day}/{day.month}/{day.year}"


def days(starts: str, ends: str = "") -> str:
    """Return planned times as `8–10/12/2026`."""
    first, last = day_of(starts), day_of(ends)
    if not (first and last and first < last):
        return short_day(first) if first else ""
    return f"{first.day if starts[:7] == ends[:7] else short_day(first)}–{short_day(last)}"


def lasting(seconds: int) -> str:
    return f"{seconds // 60}\u2032{seconds % 60:02}\u2033"


def group_title(name: str) -> str:
    """Return a group's name without the communes that may follow it."""
    return name.partition(" - ")[0]


FOR_TEMPLATES = {
    entry.__name__: entry
    for entry in (
        day_of,
        days,
        group_title,
        hours,
        joined,
        lasting,
        short_day,
        short_group,
        AttachmentPanel.size,
    )
}
