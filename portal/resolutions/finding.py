"""Offers the public resolutions to the search."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from office.publishing.resolutions.public import resolutions
from portal.council.entry import Entry
from portal.resolutions.articles import whole_text

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.publishing.resolutions.public import Resolution
    from portal.kit.visit import Visit


def entries(visit: Visit) -> Iterator[Entry]:
    with visit.office.connect() as connection:
        found = resolutions(connection, visit.now)
    for it in found:
        text = f"{whole_text(it.texts)} {it.title_en}".strip()
        cited = " ".join((cited_as(it), *other_numbers(it.title_en)))
        yield Entry("resolution", it.title, it.path, it.notation, text, it.day, cited)


def other_numbers(english: str) -> Iterator[str]:
    """The search takes whole words, so each is offered as a regular singular or plural too."""
    for word in re.findall("[a-z]{4,}", english.lower()):
        if word.endswith("s"):
            yield re.sub("(?<=ss|ch|sh)es$|(?<=x)es$|s$", "", re.sub("ies$", "y", word))
        else:
            yield re.sub("(?<![aeiou])y$", "ie", word) + "s"


def cited_as(it: Resolution) -> str:
    """People cite a number with and without its year, whichever way it was issued."""
    number, year = it.notation.partition("/")[0], it.day.year
    ends = (f"/{year}/NQ-HĐND", "/NQ-HĐND", f" năm {year}")
    starts = ("Nghị quyết", "Nghị quyết số")
    forms = (f"{start} {number}{end}" for start in starts for end in ends)
    return " ".join((*forms, it.notation, f"NQ-HĐND {number}"))
