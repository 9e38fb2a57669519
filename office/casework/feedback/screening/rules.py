"""The text and title that a reporter's words suggest, and when screening is due."""

import re
from collections.abc import Callable
from datetime import date, datetime, time, timedelta
from itertools import count
from textwrap import shorten

from office.kit.tabular.words import normalize_text
from office.kit.text import capfirst
from office.text.privacy.redaction import MASK

LONGEST_TITLE = 90
OFFICE_HOURS = ((time(7, 30), time(11, 30)), (time(13), time(17)))
_SENTENCE = re.compile(r"(?<=[.!?]\s)|(?<=\n)")
_OF_PERSON = "toi em chau ten la goi cho lien he lh so sdt dt dien thoai cua email zalo hoac va"


def without_empty(words: str) -> str:
    """Drop the sentences of which masking has left nothing, such as `Tôi là […], gọi […].`"""
    sentences, idle = _SENTENCE.split(words), set(_OF_PERSON.split())
    kept = (
        sentence
        for sentence in sentences
        if MASK not in sentence or set(normalize_text(sentence).split()) - idle
    )
    return "".join(kept).strip()


def title_from(words: str) -> str:
    """Return a title: the first sentence in which nothing was masked, shortened, or ""."""
    sentences = (value.strip() for value in re.split(r"[.!?]+(?:\s|$)|\n", words))
    first = next((sentence for sentence in sentences if sentence and MASK not in sentence), "")
    return shorten(capfirst(first), LONGEST_TITLE, placeholder="…")


def screen_by(received: datetime, hours: int, works: Callable[[date], bool]) -> datetime:
    """Return the time that lies `hours` office hours after a report was received."""
    left, days = timedelta(hours=hours), (received.date() + timedelta(value) for value in count())
    shifts = ((day, shift) for day in days if works(day) for shift in OFFICE_HOURS)
    while True:
        day, shift = next(shifts)
        opens, closes = (datetime.combine(day, entry, received.tzinfo) for entry in shift)
        start = max(opens, received)
        if start + left <= closes:
            return start + left
        left -= max(closes - start, timedelta())
