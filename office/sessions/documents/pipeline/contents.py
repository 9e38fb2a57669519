"""Builds a table of contents from headings such as "Chương I" and "Điều 3"."""

import re
from collections.abc import Iterable, Iterator
from itertools import islice

from office.sessions.documents.content import Heading, Word

MOST, LONGEST = 1000, 120
_NUMBER = r"(\d+[a-zđ]?|[IVXLC]+)"
# From the highest rank down. A sentence may begin alike, but goes on in small letters.
_RANKS = [
    re.compile(rf"({heading})($|\s*[.:–-]|\s+(?P<name>\w))")
    for heading in (
        rf"(Phụ lục|PHỤ LỤC)( (số|SỐ))?( {_NUMBER})?|(Phần|PHẦN) ({_NUMBER}|(thứ|THỨ) \w+)",
        rf"(Chương|CHƯƠNG) {_NUMBER}",
        rf"(Mục|MỤC) {_NUMBER}",
        r"[IVX]+(?=\. \w)",
        rf"(Điều|ĐIỀU) {_NUMBER}(?=$|\s*[.:])",
    )
]


def contents_of(pages: Iterable[tuple[int, list[list[Word]]]]) -> list[Heading]:
    """Return the headings on numbered pages; each is one level below the one it is under."""
    result = (
        heading for number, paragraphs in pages for heading in _headings_on_page(number, paragraphs)
    )
    headings, above = [], list[int]()
    for heading in islice(result, MOST):
        above = [rank for rank in above if rank < heading.level] + [heading.level]
        headings.append(Heading(heading.title, heading.page, heading.y, len(above)))
    return headings


def _headings_on_page(page: int, paragraphs: list[list[Word]]) -> Iterator[Heading]:
    texts = [" ".join(word.text for word in words) for words in paragraphs]
    for words, text, following in zip(paragraphs, texts, [*texts[1:], ""], strict=False):
        if (rank := _rank(text)) is None or "....." in text:  # dots lead to a printed page number
            continue
        is_bare = _RANKS[rank].fullmatch(text) and following.isupper() and _rank(following) is None
        title = f"{text.rstrip('.:')}. {following}" if is_bare else text
        short = title if len(title) <= LONGEST else title[:LONGEST].rsplit(" ", 1)[0] + "…"
        yield Heading(short, page, words[0].y, rank)


def _rank(text: str) -> int | None:
    """Return the rank of a heading, where 0 is the highest, or None if the text is no heading."""
    for rank, pattern in enumerate(_RANKS):
        if (match := pattern.match(text)) and not (match["name"] or "").islower():
            return rank
    return None
