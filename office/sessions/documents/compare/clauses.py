"""Cuts a document's pages into the units that a council amends: Điều, khoản and điểm.

These are articles, clauses and points. `Clause` stands for any of them, or for a paragraph outside
the articles, and its `Place` holds its numbers.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from msgspec import Struct

from office.sessions.documents.compare.breaks import Paragraph

ARTICLE_MARK = re.compile(r"(?:Điều|ĐIỀU)\s*(\d+[a-zđ]?)\s*[.:]\s*")
CLAUSE_MARK = re.compile(r"(\d{1,2}[a-zđ]?)\.\s+")
POINT_MARK = re.compile(r"([a-zđ]\d?)\)\s*")
MARKS = ARTICLE_MARK, CLAUSE_MARK, POINT_MARK
# What follows these belongs to no article.
_OUTSIDE = re.compile(r"Chương [IVXL\d]+\b|CHƯƠNG |Mục \d+\.|Phụ lục\b|PHỤ LỤC|Nơi nhận:|CHỦ TỊCH")


class Place(NamedTuple):
    """The numbers of a unit; all are empty outside the articles."""

    article: str = ""
    clause: str = ""
    point: str = ""

    @property
    def level(self) -> int:
        """The unit's depth: 1 for an article, 2 for a clause, 3 for a point, and 0 outside them."""
        return 3 if self.point else 2 if self.clause else 1 if self.article else 0

    @property
    def own(self) -> str:
        return self.point or self.clause or self.article


class Clause(Struct):
    place: Place
    text: str
    page: int


def clauses_of(paragraphs: Sequence[Paragraph]) -> list[Clause]:
    """Return the units of a version. A header or footer counts as on the last page."""
    clauses: list[Clause] = []
    for page, paragraph in paragraphs:
        within = clauses[-1].place if clauses else Place()
        place, text = _split_number(paragraph, within)
        if not page:
            clauses.append(Clause(Place(), paragraph, clauses[-1].page if clauses else 1))
        elif place is not None:
            clauses.append(Clause(place, text, page))
        elif within.level or (clauses and _continues_sentence(clauses[-1].text, text)):
            clauses[-1].text = f"{clauses[-1].text} {text}".strip()
        else:
            clauses.append(Clause(Place(), text, page))
    return clauses


def _split_number(paragraph: str, within: Place) -> tuple[Place | None, str]:
    """Return the place that a paragraph begins, or None if it begins none, and its
    remaining text.
    """
    if marked := ARTICLE_MARK.match(paragraph):
        return Place(marked[1]), paragraph[marked.end() :]
    if within.article and (marked := CLAUSE_MARK.match(paragraph)):
        return Place(within.article, marked[1]), paragraph[marked.end() :]
    if within.article and (marked := POINT_MARK.match(paragraph)):
        return within._replace(point=marked[1]), paragraph[marked.end() :]
    return Place() if _OUTSIDE.match(paragraph) else None, paragraph


def _continues_sentence(before: str, text: str) -> bool:
    return text[0].islower() and not before.endswith((".", ";", ":", "!", "?"))
