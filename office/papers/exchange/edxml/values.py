"""Reads single values in their many spellings, and writes each in one."""

import re
from collections.abc import Callable
from datetime import date, datetime
from typing import Any, NamedTuple

from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.old_fonts.encodings import to_nfc
from office.papers.exchange.edxml.messages import Purpose
from office.papers.exchange.edxml.statuses import StatusCode

_DAY = re.compile(r"(\d{1,4})[-/.](\d\d?)[-/.](\d{1,4})(?:Z|[+-]\d\d:\d\d|[T\s]++(.*))?")
_BREAK = re.compile(r"(?<!\s)\s*\n\s*")  # tried once for each run of spaces
_NOT_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
YEARS = range(1900, 2200)  # .NET writes the years 1 and 9999 for "no date"


class Spelling(NamedTuple):
    """How to read and write one kind of value. `read` raises ValueError for a bad one."""

    read: Callable[[str], Any]
    write: Callable[[Any], str]
    vital: bool = False  # a message can't be understood without it


def tidy(text: str) -> str:
    """Return NFC without the control characters that come along from Word."""
    return to_nfc(_NOT_XML.sub(" ", text)).strip()


def _moment(text: str) -> datetime:
    """Parse a date and time in any vendor's format, and return it in local time."""
    if match := _DAY.fullmatch(text):
        year, month, day = match.group(1, 2, 3) if len(match[1]) == 4 else match.group(3, 2, 1)
        hour = re.sub(r"^\d:", r"0\g<0>", match[4] or "00:00")
        # With AM or PM and the year last, the month may well stand first: that stays unread.
        hour = _to_24_hours(hour, "SA|CH|AM|PM" if len(match[1]) == 4 else "SA|CH")
        text = f"{year}-{month:0>2}-{day:0>2}T{hour}"
    moment = datetime.fromisoformat(text)
    if moment.year not in YEARS:
        raise ValueError(text)
    return _local(moment)


def _to_24_hours(hour: str, halves: str) -> str:
    """Convert a time such as "04:30 CH", as .NET writes it in Vietnamese, to 24 hours."""
    if not (match := re.fullmatch(rf"(\d\d)([:\d]+)\s*({halves})", hour)):
        return hour
    return f"{int(match[1]) % 12 + 12 * (match[3] in ('CH', 'PM')):02}{match[2]}"


def _local(moment: datetime) -> datetime:
    return moment.astimezone(HALL_ZONE) if moment.tzinfo else moment.replace(tzinfo=HALL_ZONE)


def _day(text: str) -> date:
    return _moment(text).date()


def _truth(text: str) -> bool:
    """Parse "0", "1", "false" or "true" in any case. Raise ValueError for anything else."""
    return ("0", "false", "1", "true").index(text.lower()) > 1


def up_to(most: int) -> Spelling:
    def checked(value: str | int) -> int:
        return range(most + 1).index(int(value))

    return Spelling(checked, lambda value: str(checked(value)))


TEXT = Spelling(str, tidy)
LINE = Spelling(lambda text: _BREAK.sub(" ", text), tidy)  # which an editor may wrap
IDENTIFIER = Spelling(str.upper, tidy)
COUNT = up_to(1_000_000)
DAY = Spelling(_day, "{:%Y/%m/%d}".format)
MOMENT = Spelling(_moment, lambda at: f"{_local(at):%Y/%m/%d %H:%M:%S}")
BIT = Spelling(_truth, "{:d}".format)
TRUTH = Spelling(_truth, lambda value: str(value).lower())
PURPOSE = Spelling(lambda text: Purpose(int(text)), lambda entry: str(Purpose(entry)), vital=True)
STATUS_CODE = Spelling(lambda text: StatusCode(text.zfill(2)), StatusCode, vital=True)
