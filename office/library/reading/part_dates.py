"""Reads the days on which parts of an act start or end apart from the rest of it."""

import re
from collections.abc import Sequence
from datetime import date

from msgspec import Struct

from office.documents.compare.clauses import Place
from office.library.reading.dates import THIS_ACT
from office.library.reading.places import PLACES, places_in
from office.library.sections import Section
from office.record.resolutions.text.effective_dates import date_at

_STARTS = re.compile(
    rf"({PLACES.pattern})(?: của)? {THIS_ACT} có hiệu lực(?: thi hành)?(?: kể)? từ ", re.IGNORECASE
)


class PartDate(Struct, frozen=True):
    """`part` and `places` are as in `ProposedRelation`. A part named by subject has no places."""

    part: str
    places: list[Place]
    starts: date | None
    ends: date | None  # the last day in force
    passage: str


def read_part_dates(sections: Sequence[Section]) -> list[PartDate]:
    """Return the dates that an act sets for its own parts."""
    return [
        PartDate(match[1], places_in(match[1]), day, None, text)
        for section in sections
        for text in section.paragraphs
        for match in _STARTS.finditer(text)
        if (day := date_at(text, match.end()))
    ]
