"""Parse and format dates, times, durations and numbers: `08/12/2026`, `7h30`, `5 phút`."""

import re
from collections.abc import Iterable
from datetime import date

from hub.catalogue import text
from hub.errors import UserError

_DAY = re.compile(r"(\d{1,2})[/.-](\d{1,2})(?:[/.-](\d{4}))?", re.ASCII)
_HOUR = re.compile(r"([01]?\d|2[0-3])(?:(?:[:.hg]|giờ)([0-5]\d)?)?", re.ASCII)
_BULLET = re.compile(r"^[-–•*+\s]*(?:(?:\d{1,3}[.)/]|[a-zđ]\))\s+|\d{1,3}[.)](?=[^\W\d]))?")


def to_iso_date(raw_value: str) -> str:
    """Convert a day-first or ISO date to ISO. Empty input gives ""."""
    stripped = "".join(raw_value.split())
    try:
        return stripped and date.fromisoformat(_to_iso_order(stripped)).isoformat()
    except ValueError:
        raise UserError("office.day_unreadable", typed=raw_value[:40]) from None


def to_iso_datetime(day: str, hour: str) -> str:
    """Convert a date and an optional time to ISO."""
    if not hour.strip():
        return to_iso_date(day)
    match = _HOUR.fullmatch("".join(hour.lower().split()))
    if match is None:
        raise UserError("office.hour_unreadable", typed=hour[:40])
    return f"{to_iso_date(day)}T{match[1]:0>2}:{match[2] or '00'}"


def parse_days_off(raw_value: str) -> str:
    """Convert typed days off to their stored form: `30/4, 16/2/2026` to `04-30 2026-02-16`."""
    days = re.findall(r"[^\s,;]+", raw_value)
    return " ".join(map(_to_iso_order, days))


def format_days_off(stored: str) -> str:
    """Format a stored list of days off: `30/04, 16/02/2026`."""
    return ", ".join("/".join(reversed(day.split("-"))) for day in stored.split())


def format_weekday(language: str, day: date, this_year: int) -> str:
    """Format a date as `Thứ Ba 8/12`, adding the year unless it is `this_year`."""
    name = text(language, f"dates.weekday_{day.isoweekday()}")
    return f"{name} {day.day}/{day.month}" + ("" if day.year == this_year else f"/{day.year}")


def format_duration(language: str, seconds: int) -> str:
    minutes, rest = divmod(seconds, 60)
    minutes_text = text(language, "office.unit_minutes", count=minutes) if minutes else ""
    seconds_text = text(language, "office.unit_seconds", count=rest) if rest or not minutes else ""
    return f"{minutes_text} {seconds_text}".strip()


def format_number(language: str, count: int) -> str:
    """Format an integer with thousands separators: `1.284`."""
    return f"{count:,}".replace(",", "." if language == "vi" else ",")


def parse_id(raw_value: str) -> int:
    """Parse an id from a URL. Invalid input gives 0, which matches no row."""
    return (
        int(raw_value)
        if raw_value.isascii() and raw_value.isdecimal() and len(raw_value) < 10
        else 0
    )


def parse_list(lines: Iterable[str]) -> list[str]:
    """Return `parse_lines` without repeated entries, for lists such as recipients."""
    return list(dict.fromkeys(parse_lines(lines)))


def parse_lines(lines: Iterable[str]) -> list[str]:
    """Return every entry of a pasted list, without bullets, numbers or full stops."""
    stripped = (" ".join(_BULLET.sub("", line).split()).strip("-–•;,. ") for line in lines)
    return list(filter(None, stripped))


def _to_iso_order(raw_value: str) -> str:
    """Turn `30/4/2026` into `2026-04-30` and `30/4` into `04-30`. Leave other text as it is."""
    match = _DAY.fullmatch(raw_value)
    return "-".join(part.zfill(2) for part in match.group(3, 2, 1) if part) if match else raw_value
