"""Reads the days on which an act, or a part of it, starts and ends."""

import re
from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from msgspec import Struct

from office.decisions.library.reading.parts import APPLICATION, DatedSubject, read_subject
from office.decisions.library.reading.relations import LONGEST_PASSAGE
from office.decisions.library.reading.sentences import Sentence
from office.decisions.library.reading.timings import (
    Days,
    Timing,
    prepare,
    subject_first,
    timings_in,
)
from office.decisions.library.sections import Section
from office.sessions.documents.compare.clauses import Place

_MENTIONS_TIME = re.compile(r"hiệu lực|áp dụng|thực hiện|thi hành|bãi bỏ", re.IGNORECASE)
_ANNOUNCES = re.compile(r"\bsau(?: đây)?\b|dưới đây|một số", re.IGNORECASE)
_INLINE_LIST = re.compile(
    r"(?:,? (?:bao )?gồm:?|:| đối với(?= (?:các )?(?:quy định tại|điều|khoản|điểm))) ", re.I
)
_ITEM_TIME = re.compile(r":? (?=(?:kể )?từ (?:ngày|\d)|đến hết )", re.IGNORECASE)
_LEAD_VERB = re.compile(r"(?:có|hết) hiệu lực|áp dụng", re.IGNORECASE)
_SINGLED_OUT = re.compile(r"\briêng\b|^\W*(?:ngoại )?trừ ", re.IGNORECASE)


class PartDate(Struct, frozen=True):
    """The first or last day of a part of an act.

    `part` and `places` are as in `ProposedRelation`. A part named by subject has no places.
    """

    part: str
    places: list[Place]
    starts: date | None
    ends: date | None  # the last day in force
    passage: str


class Statement(NamedTuple):
    """What a sentence says about when its subject starts or ends."""

    sentence: Sentence
    subject: DatedSubject
    timing: Timing

    @property
    def is_singled_out(self) -> bool:
        """Whether the subject is set apart from the rest by "riêng" or "trừ"."""
        return bool(_SINGLED_OUT.search(self.timing.subject))

    def as_part_date(self) -> PartDate:
        lead_in = self.sentence.lead_in
        passage = f"{lead_in.text if lead_in else ''} {self.sentence.text}".strip()
        _, part, places = self.subject
        days = self.timing.starts, self.timing.ends
        return PartDate(part, list(places), *days, passage[:LONGEST_PASSAGE])


def read_statements(
    sentence: Sentence, sections: Sequence[Section], days: Days
) -> Iterator[Statement]:
    """Yield what a sentence says about starts and ends, also through the lead-in of its list."""
    text = subject_first(prepare(sentence.bare))
    timings = list(timings_in(text, days)) if _MENTIONS_TIME.search(text) else []
    if not timings and sentence.lead_in:
        timings = _listed(text, prepare(sentence.lead_in.bare), days)
    subject = None
    for timing in timings:
        words = timing.subject
        if listed := _INLINE_LIST.match(text, timing.end):
            words = text[listed.end() :] if _has_list(words, listed[0]) else words
        elif text[timing.end :].endswith(":") and _ANNOUNCES.search(words):
            continue  # its items are the subjects
        subject = read_subject(words, sentence, sections) or subject or DatedSubject("topic")
        yield Statement(sentence, subject, timing)
        if subject.kind == "whole" and timing.has_start and not timing.binding:
            yield Statement(sentence, APPLICATION, timing._replace(ends=None, has_end=False))


def _has_list(subject: str, joint: str) -> bool:
    """Return whether the words after `joint` list the real subjects of the sentence."""
    return "đối với" in joint or bool(_ANNOUNCES.search(subject))


def _listed(item: str, lead_in: str, days: Days) -> list[Timing]:
    """Return the timings of a list's item.

    It takes the days of its lead-in, or only the lead-in's verb if it has days of its own.
    """
    verbs = _LEAD_VERB.findall(lead_in)
    if verbs and _ITEM_TIME.search(item) and "hiệu lực" in lead_in.lower():
        return list(timings_in(_ITEM_TIME.sub(f" {verbs[-1]} ", item, count=1), days))
    announced = (
        [t for t in timings_in(lead_in, days) if _ANNOUNCES.search(t.subject)] if verbs else []
    )
    return [t._replace(subject=item.rstrip(".;,"), end=len(item)) for t in announced[-1:]]
