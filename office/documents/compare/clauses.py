"""Cuts a document's pages into the units that a council amends: Điều, khoản and điểm."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec import Struct

_ARTICLE = re.compile(r"(?:Điều|ĐIỀU)\s+(\d+[a-zđ]?)\s*[.:]\s*")
_CLAUSE = re.compile(r"(\d{1,2}[a-zđ]?)\.\s+")
_POINT = re.compile(r"([a-zđ]\d?)\)\s*")
# What follows these belongs to no article.
_OUTSIDE = re.compile(r"Chương [IVXL\d]+\b|CHƯƠNG |Mục \d+\.|Phụ lục\b|PHỤ LỤC|Nơi nhận:|CHỦ TỊCH")
_DRAFT_LABEL = re.compile(r"\(?dự thảo(?: lần(?: thứ)? \w+)?\)?", re.IGNORECASE)  # no change of law
_PAGE_NUMBER = re.compile(r"(?:Trang\s*)?-?\s*\d{1,4}(?:\s*/\s*\d{1,4})?\s*-?")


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


def clauses_of(pages: Sequence[str]) -> list[Clause]:
    """Return the units of pages that have a paragraph a line. Page breaks leave no trace."""
    found: list[Clause] = []
    for page, first, paragraph in _paragraphs(pages):
        within = found[-1].place if found else Place()
        place, text = _numbered(paragraph, within)
        if place is not None:
            found.append(Clause(place, text, page))
        elif within.level or (found and _goes_on(found[-1].text, text, first)):
            found[-1].text = f"{found[-1].text} {text}".strip()
        else:
            found.append(Clause(Place(), text, page))
    return found


def _paragraphs(pages: Sequence[str]) -> Iterator[tuple[int, bool, str]]:
    for number, page in enumerate(pages, 1):
        lines = [" ".join(line.split()) for line in page.splitlines() if line.strip()]
        lines = [line for line in lines if not _DRAFT_LABEL.fullmatch(line)]
        for edge in (0, -1):
            if lines and _PAGE_NUMBER.fullmatch(lines[edge]):
                del lines[edge]
        yield from ((number, at == 0, line) for at, line in enumerate(lines))


def _numbered(paragraph: str, within: Place) -> tuple[Place | None, str]:
    if marked := _ARTICLE.match(paragraph):
        return Place(marked[1]), paragraph[marked.end() :]
    if within.article and (marked := _CLAUSE.match(paragraph)):
        return Place(within.article, marked[1]), paragraph[marked.end() :]
    if within.article and (marked := _POINT.match(paragraph)):
        return within._replace(point=marked[1]), paragraph[marked.end() :]
    return Place() if _OUTSIDE.match(paragraph) else None, paragraph


def _goes_on(before: str, text: str, first_of_page: bool) -> bool:
    unfinished = not before.endswith((".", ";", ":", "!", "?"))
    return unfinished and (text[0].islower() or (first_of_page and not before.isupper()))
