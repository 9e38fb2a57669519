"""What is taken out of a reporter's words, the title they suggest, and when screening is due."""

from __future__ import annotations

import re
from datetime import datetime, time, timedelta
from itertools import count
from textwrap import shorten
from typing import TYPE_CHECKING

from office.letters.masking import MASK, Writer, masked

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import date

LONGEST_TITLE = 90
OFFICE_HOURS = ((time(7, 30), time(11, 30)), (time(13), time(17)))
# A telephone or identity number. A sum has its unit or its thousands marked, and no leading zero.
_NUMBER = re.compile(
    r"(?<!\d)(?<!\d[.,/])(?:(?:\((?=[+\d]{2,5}\)))?"
    r"(?:0|\+?84[ .)-]*)\d(?:[ .)-]{0,2}\d){7,10}|\d{9}|\d{12})"
    r"(?![\d/]| ?(?:đồng|đ|vn[dđ])\b)",
    re.IGNORECASE,
)
_NAMED = re.compile(r"(?i)\b(?:t[ôo]i|em|ch[áa]u|t[êe]n)(?: t[êe]n| t[ôo]i)? (?:l[àa]|t[êe]n):? ")


def numbers_in(words: str) -> list[str]:
    return _NUMBER.findall(words)


def own_name(words: str) -> str:
    """Return the name in `Tôi là Lê Thị Hoa, ở thôn Đông`."""
    for found in _NAMED.finditer(words):
        following = re.split(r"[^\w ]", words[found.end() :])[0].split()[:5]
        end = next((at for at, it in enumerate(following) if not it.istitle()), None)
        if following[:end]:
            return " ".join(following[:end])
    return ""


def without_person(words: str, name: str = "") -> str:
    """Take out numbers, e-mail addresses and the reporter's name, given or told in the words."""
    writer = Writer(name=name, representatives=own_name(words))
    return _NUMBER.sub(MASK, masked(writer, words))


def title_from(words: str) -> str:
    """Return the first sentence that has no gap where a person stood."""
    sentences = (it.strip() for it in re.split(r"[.!?]+(?:\s|$)|\n", words))
    first = next((it for it in sentences if it and MASK not in it), "")
    return shorten(first[:1].upper() + first[1:], LONGEST_TITLE, placeholder="…")


def screen_by(received: datetime, hours: int, works: Callable[[date], bool]) -> datetime:
    """Count office hours alone."""
    left, days = timedelta(hours=hours), (received.date() + timedelta(it) for it in count())
    shifts = ((day, shift) for day in days if works(day) for shift in OFFICE_HOURS)
    while True:
        day, shift = next(shifts)
        opens, closes = (datetime.combine(day, it, received.tzinfo) for it in shift)
        start = max(opens, received)
        if start + left <= closes:
            return start + left
        left -= max(closes - start, timedelta())
