"""Days, hours and lengths of time as an office writes them: `08/12/2026`, `7h30`, `5 phút`."""

import re
from collections.abc import Iterable
from datetime import date

from hub.catalogue import text
from hub.meeting.base import Refused

_DAY = re.compile(r"(\d{1,2})[/.-](\d{1,2})(?:[/.-](\d{4}))?", re.ASCII)
_HOUR = re.compile(r"([01]?\d|2[0-3])(?:(?:[:.hg]|giờ)([0-5]\d)?)?", re.ASCII)
_MARK = re.compile(r"^[-–•*+\s]*(?:(?:\d{1,3}[.)/]|[a-zđ]\))\s+|\d{1,3}[.)](?=[^\W\d]))?")


def iso_day(typed: str) -> str:
    """Return a day that was typed day first, or as ISO; nothing stays nothing."""
    bare = "".join(typed.split())
    try:
        return bare and date.fromisoformat(_turned(bare)).isoformat()
    except ValueError:
        raise Refused("office.day_unreadable", typed=typed[:40]) from None


def iso_time(day: str, hour: str) -> str:
    """Return a typed day with its hour, if one was typed."""
    if not hour.strip():
        return iso_day(day)
    found = _HOUR.fullmatch("".join(hour.lower().split()))
    if found is None:
        raise Refused("office.hour_unreadable", typed=hour[:40])
    return f"{iso_day(day)}T{found[1]:0>2}:{found[2] or '00'}"


def iso_calendar(typed: str) -> str:
    """Return a typed list of days off as the setting keeps it."""
    days = re.findall(r"[^\s,;]+", typed)
    return " ".join(map(_turned, days))


def calendar(kept: str) -> str:
    """Return a list of days off day first: `30/04, 16/02/2026`."""
    return ", ".join("/".join(reversed(day.split("-"))) for day in kept.split())


def weekday(language: str, day: date, this_year: int) -> str:
    """Return a day as it is spoken of, `Thứ Ba 8/12`; with its year if that is another."""
    name = text(language, f"dates.weekday_{day.isoweekday()}")
    return f"{name} {day.day}/{day.month}" + ("" if day.year == this_year else f"/{day.year}")


def length(language: str, seconds: int) -> str:
    """Return a length of time in minutes, and seconds where there are any."""
    minutes, rest = divmod(seconds, 60)
    whole = text(language, "office.unit_minutes", count=minutes) if minutes else ""
    part = text(language, "office.unit_seconds", count=rest) if rest or not minutes else ""
    return f"{whole} {part}".strip()


def number(language: str, count: int) -> str:
    """Return a count with its thousands marked: `1.284`."""
    return f"{count:,}".replace(",", "." if language == "vi" else ",")


def id_in(typed: str) -> int:
    """Return the number in an address; 0, which nothing has, for anything else."""
    return int(typed) if typed.isascii() and typed.isdecimal() and len(typed) < 10 else 0


def listed(lines: Iterable[str]) -> list[str]:
    """Return the entries of a pasted list, each once, without its dash, number or full stop."""
    bare = (" ".join(_MARK.sub("", line).split()).strip("-–•;,. ") for line in lines)
    return list(dict.fromkeys(filter(None, bare)))


def _turned(typed: str) -> str:
    found = _DAY.fullmatch(typed)
    return "-".join(part.zfill(2) for part in found.group(3, 2, 1) if part) if found else typed
