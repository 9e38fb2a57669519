"""Finds the article, clause or point that a search names, such as "khoản 2a Điều 5"."""

import re
from collections.abc import Sequence
from unicodedata import normalize

from office.decisions.record.resolutions.text.fragments import below, mark_in
from office.sessions.documents.compare.clauses import Place

# Not folded, since "điểm đ" is not "điểm d".
_ARTICLE = re.compile(r"\b[đðd]i[eêề]u\s+0*(\d+[a-zđ]?)\b")
_CLAUSE = re.compile(r"\bkho[aả]n\s+0*(\d+[a-zđ]?)\b")
_POINT = re.compile(r"\b[đðd]i[eêể]m\s+([a-zđ]\d?)\b")
_OPENING_MARKS = '“"«'


def named_places(question: str) -> list[Place]:
    """Return the articles that a question names. A single one comes with its clause and point."""
    words = normalize("NFC", question).lower()
    articles = list(dict.fromkeys(_ARTICLE.findall(words)))
    if len(articles) != 1:
        return [Place(article) for article in articles]
    clause, point = (unit.search(words) for unit in (_CLAUSE, _POINT))
    return [Place(articles[0], clause[1] if clause else "", point[1] if point else "")]


def find_own(place: Place, article: str, paragraphs: Sequence[str]) -> int | None:
    """Return the index of the paragraph with which a place begins in an article's passage."""
    if article != place.article:
        return None
    return _find(place, Place(article), paragraphs)


def find_quoted(place: Place, paragraphs: Sequence[str]) -> int | None:
    """Return the index of the paragraph where an amending passage quotes a place's wording."""
    for at, paragraph in enumerate(paragraphs):
        if paragraph[:1] not in _OPENING_MARKS and mark_in(paragraph)[0] != 1:
            continue
        order = " ".join(paragraphs[:at]).lower()
        clauses = _CLAUSE.findall(paragraphs[at - 1].lower()) if at else []
        article = place.article if place.article in _ARTICLE.findall(order) else ""
        above = Place(article, place.clause if place.clause in clauses else "")
        wording = [paragraph.lstrip(_OPENING_MARKS), *paragraphs[at + 1 :]]
        if at and (found := _find(place, above, wording)) is not None:
            return at + found
    return None


def _find(place: Place, above: Place, paragraphs: Sequence[str]) -> int | None:
    """Return the index of the paragraph that opens a place, counting on from `above`."""
    for at, paragraph in enumerate(paragraphs):
        level, mark = mark_in(paragraph)
        if not mark:
            continue
        above = below(above, level, mark[1])
        # A passage may begin among the points of a clause that an earlier one has opened.
        is_point = place.point and above._replace(clause=above.clause or place.clause) == place
        if above == place or is_point:
            return at
    return None
