"""Cuts a document's pages into the units that a council amends: Điều, khoản and điểm."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec import Struct, structs

_ARTICLE = re.compile(r"(?:Điều|ĐIỀU)\s+(\d+[a-zđ]?)\s*[.:]\s*")
_CLAUSE = re.compile(r"(\d{1,2}[a-zđ]?)\.\s+")
_POINT = re.compile(r"([a-zđ]\d?)\)\s*")
# What follows these belongs to no article.
_OUTSIDE = re.compile(r"Chương [IVXL\d]+\b|CHƯƠNG |Mục \d+\.|Phụ lục\b|PHỤ LỤC|Nơi nhận:|CHỦ TỊCH")
_DRAFT_LABEL = re.compile(r"\(?dự thảo(?: lần(?: thứ)? \w+)?\)?", re.IGNORECASE)  # no change of law
_RULE = re.compile(r"[_\-\u2013\u2014=* ]{3,}")  # typed in one file, drawn in the other
SHORTEST_RUNNING = 20  # letters: what is shorter may be a table's cell
_PAGE_NUMBER = re.compile(r"(?:Trang\s*)?-?\s*(\d{1,4})(?:\s*/\s*\d{1,4})?\s*-?")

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


def clauses_of(pages: Sequence[str]) -> list[Clause]:
    """Return the units of pages that have a paragraph a line. Page breaks leave no trace.

    A header or footer comes once, at the end.
    """
    found: list[Clause] = []
    lines = [_lines(page) for page in pages]
    running = _running(lines)
    for page, first, paragraph in _paragraphs(lines, running):
        within = found[-1].place if found else Place()
        place, text = _numbered(paragraph, within)
        if place is not None:
            found.append(Clause(place, text, page))
        elif within.level or (found and _goes_on(found[-1].text, text, first)):
            found[-1].text = f"{found[-1].text} {text}".strip()
        else:
            found.append(Clause(Place(), text, page))
    return found + [Clause(Place(), text, len(pages)) for text in running]


def cut_alike(old: Sequence[Clause], new: Sequence[Clause]) -> tuple[list[Clause], list[Clause]]:
    """Join what only one version breaks: a PDF tells a wrapped line from a paragraph by guess."""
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


def _lines(page: str) -> list[str]:
    lines = (" ".join(line.split()) for line in page.splitlines() if line.strip())
    return [line for line in lines if not (_DRAFT_LABEL.fullmatch(line) or _RULE.fullmatch(line))]


def _running(pages: Sequence[list[str]]) -> list[str]:
    """Return the lines at the edge of every page. Of three or more, the first may go without."""
    edges = [
        {line for line in (*lines[:2], *lines[-2:]) if lines.count(line) == 1}
        for lines in (pages[1:] if pages[2:] else pages)
    ]
    everywhere = set.intersection(*edges) if edges[1:] else set()
    return sorted(line for line in everywhere if len(line) >= SHORTEST_RUNNING)


def _paragraphs(pages: Sequence[list[str]], running: list[str]) -> Iterator[tuple[int, bool, str]]:
    for number, page in enumerate(pages, 1):
        lines = [line for line in page if line not in running]
        for edge in (0, -1):
            printed = _PAGE_NUMBER.fullmatch(lines[edge]) if lines else None
            if printed and int(printed[1]) <= number:  # a higher one is a figure of a table
                del lines[edge]
                break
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
