"""Finds days, half-days, hours and lengths in whatever words surround them."""

from __future__ import annotations

import re
from datetime import date, time

from msgspec import Struct

from office.kit.tables.words import first_said, numeral

_PARTS = {"sáng": "sáng(?! kiến)", "chiều": "chiều", "tối": "tối(?! đa)"}
_DAYS = (
    r"(?P<y>\d{4})-(?P<m>\d\d?)-(?P<d>\d\d?)",
    r"(?P<d>\d\d?)\s*th[aá]ng\s*(?P<m>\d\d?)(?:[\s,/]*(?:n[aă]m\s*)?(?P<y>\d{4}))?",
    r"(?P<d>\d\d?)\s?/\s?(?P<m>\d\d?)(?:\s?/\s?(?P<y>\d{4}|\d\d))?",
    r"(?P<d>\d\d?)(?P<by>[._-])(?P<m>\d\d?)(?P=by)(?P<y>\d{4}|\d\d)",
    # Without a year `9.7` could be an hour; only a word before it makes it a day.
    r"ng[aà]y\s*(?P<d>\d\d?)[._-](?P<m>\d\d?)(?P<y>)",
    r"(?:(?<=s[aá]ng )|(?<=chi[eề]u ))(?P<d>\d\d?)[._-](?P<m>0?[1-9]|1[0-2])(?P<y>)(?!\s?[hg])",
)
_DAY = tuple(re.compile(rf"(?<!\d){form}(?!\d)", re.I) for form in _DAYS)
HOUR = re.compile(
    r"(?<![\d/])(\d\d?)\s?(?:[:.,](\d\d)(?::\d\d)?h?|(?:giờ|gio|h|g)(?![^\W\d])\s?(\d\d?)?)(?!\d)"
    r"\s?(?:phút|ph?\b|['’\u2032])?\s?(ch\b|pm\b)?",
    re.I,
)
_MINUTES = re.compile(r"(?<!\d)(\d{1,3})\s?(?:ph[uú]t|ph?\b|['’\u2032])", re.I)
NOON = 12


class When(Struct, frozen=True, kw_only=True):
    """What a text says of time; `day` is day, month and year as written, the year 0 if left out."""

    day: tuple[int, int, int] | None = None
    part: str = ""
    hours: tuple[time, ...] = ()
    minutes: int | None = None

    def on(self, year: int = 0) -> date | None:
        """Return the day, in this year if it names none; None if there is no such day."""
        day, month, own = self.day or (0, 0, 0)
        try:
            return date(own or year, month, day)
        except ValueError:
            return None


def when_in(text: str) -> When:
    day, rest = _take_day(in_figures(text))
    rest = re.sub(r"^(\d\d?)(?=\s?[-–]\s?\d\d?\s?[hg])", r"\1h", rest)  # `8-9h`
    hours = filter(None, map(_hour, HOUR.finditer(rest)))
    length = _MINUTES.search(HOUR.sub(" ", rest))
    return When(
        day=day,
        part=first_said(_PARTS, text) or "",
        hours=tuple(hours),
        minutes=int(length[1]) if length else None,
    )


def in_figures(text: str) -> str:
    """Write `tháng Tư` and `8 giờ rưỡi` with figures."""
    text = re.sub(r"(?<![\d/])1/2 ngày", "nửa ngày", text)
    month = r"(?i)(?<=tháng )(mười( một| hai)?|một|hai|ba|tư|năm(?! \d)|sáu|bảy|tám|chín)\b"
    return re.sub(month, lambda found: str(numeral(found[0])), text).replace("rưỡi", "30")


def _take_day(text: str) -> tuple[tuple[int, int, int] | None, str]:
    for form in _DAY:
        if found := form.search(text):
            year = int(found["y"] or 0)
            year += 2000 if 0 < year < 100 else 0
            return (int(found["d"]), int(found["m"]), year), form.sub(" ", text)
    return None, text


def _hour(found: re.Match[str]) -> time | None:
    hour, minute = int(found[1]), int(found[2] or found[3] or 0)
    hour += NOON if found[4] and hour < NOON else 0
    return time(hour, minute) if hour < 24 and minute < 60 else None


def split_hours(text: str) -> tuple[str, str]:
    """Return the hours that a line begins with, and the rest: `7h30 - 7h40: Chào cờ`."""
    span = rf"(?:từ |đúng |lúc )?{HOUR.pattern}(?:\s*(?:[-–—÷→]>?|đến)\s*{HOUR.pattern})?"
    found = re.match(span, text, re.I)
    return (found[0].strip(), text[found.end() :].lstrip(":-–,. ")) if found else ("", text)


def minutes_between(start: time, end: time) -> int:
    return (end.hour - start.hour) * 60 + end.minute - start.minute
