"""Cuts a document's pages into the units that a council amends: Điều, khoản and điểm."""

import re
from collections import Counter
from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec import Struct, structs

from office.documents.compare.breaks import Paragraph

_ARTICLE = re.compile(r"(?:Điều|ĐIỀU)\s+(\d+[a-zđ]?)\s*[.:]\s*")
_CLAUSE = re.compile(r"(\d{1,2}[a-zđ]?)\.\s+")
_POINT = re.compile(r"([a-zđ]\d?)\)\s*")
MARKS = _ARTICLE, _CLAUSE, _POINT
# What follows these belongs to no article.
_OUTSIDE = re.compile(r"Chương [IVXL\d]+\b|CHƯƠNG |Mục \d+\.|Phụ lục\b|PHỤ LỤC|Nơi nhận:|CHỦ TỊCH")

Seam = tuple[str, str]  # the words on both sides of a break


class Place(NamedTuple):
    """The numbers of a unit; all are empty outside the articles."""

    article: str = ""
    clause: str = ""
    point: str = ""

    @property
    def level(self) -> int:
        return 3 if self.point else 2 if self.clause else 1 if self.article else 0

    @property
    def own(self) -> str:
        """The number that is printed before the unit."""
        return self.point or self.clause or self.article


class Clause(Struct):
    """A unit's words without its number, and the page on which it begins."""

    place: Place
    text: str
    page: int


def clauses_of(paragraphs: Sequence[Paragraph]) -> list[Clause]:
    """Return the units of a version. A header or footer counts as on the last page."""
    found: list[Clause] = []
    for page, paragraph in paragraphs:
        within = found[-1].place if found else Place()
        place, text = _numbered(paragraph, within)
        if not page:
            found.append(Clause(Place(), paragraph, found[-1].page if found else 1))
        elif place is not None:
            found.append(Clause(place, text, page))
        elif within.level or (found and _goes_on(found[-1].text, text)):
            found[-1].text = f"{found[-1].text} {text}".strip()
        else:
            found.append(Clause(Place(), text, page))
    return found


def cut_alike(old: Sequence[Clause], new: Sequence[Clause]) -> tuple[list[Clause], list[Clause]]:
    """Join what the two break at different words, so that neither has it in one piece."""
    wraps = _wraps(old, new) | _wraps(new, old)
    return _joined(old, wraps), _joined(new, wraps)


def _wraps(one: Sequence[Clause], other: Sequence[Clause]) -> set[Seam | None]:
    own, theirs = (Counter(_seam(*both) for both in pairwise(side)) for side in (one, other))
    unbroken = {seam for clause in other for seam in pairwise(clause.text.split())}
    return (own - theirs).keys() & unbroken


def _seam(before: Clause, after: Clause) -> Seam | None:
    if before.place.level or after.place.level:
        return None
    return before.text.rpartition(" ")[2], after.text.partition(" ")[0]


def _joined(clauses: Sequence[Clause], wraps: set[Seam | None]) -> list[Clause]:
    found: list[Clause] = []
    for clause in clauses:
        if found and _seam(found[-1], clause) in wraps:
            found[-1] = structs.replace(found[-1], text=f"{found[-1].text} {clause.text}")
        else:
            found.append(clause)
    return found


def _numbered(paragraph: str, within: Place) -> tuple[Place | None, str]:
    if marked := _ARTICLE.match(paragraph):
        return Place(marked[1]), paragraph[marked.end() :]
    if within.article and (marked := _CLAUSE.match(paragraph)):
        return Place(within.article, marked[1]), paragraph[marked.end() :]
    if within.article and (marked := _POINT.match(paragraph)):
        return within._replace(point=marked[1]), paragraph[marked.end() :]
    return Place() if _OUTSIDE.match(paragraph) else None, paragraph


def _goes_on(before: str, text: str) -> bool:
    return text[0].islower() and not before.endswith((".", ";", ":", "!", "?"))
