"""Finds where the numbers of an act's articles do not follow each other."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from office.decisions.library.sections import Section
from office.sessions.documents.compare.quotations import follows

NUMBERING_DOUBTS = ("article_repeats", "article_skips", "article_restarts")


class NumberingFault(NamedTuple):
    doubt: str  # one of `NUMBERING_DOUBTS`
    annex: int
    after: str  # empty before the first article
    article: str


def numbering_faults(sections: Sequence[Section]) -> list[NumberingFault]:
    """Return each article whose number does not follow the one before.

    The act and each annex are checked separately. Điều 5a and 5b may stand between 5 and 6.
    """
    faults = []
    last: dict[int, str] = {}
    for section in filter(lambda section: section.article, sections):
        after, article = last.get(section.annex, ""), section.article
        if not follows(article, after):
            faults.append(NumberingFault(_doubt(article, after), section.annex, after, article))
        last[section.annex] = article
    return faults


def _doubt(article: str, after: str) -> str:
    """Return the code for a wrong number: it repeats, restarts or skips."""
    if article == after:
        return "article_repeats"
    number, before = (int(re.sub(r"\D", "", label) or 0) for label in (article, after))
    return "article_restarts" if number < before else "article_skips"
