"""A version as one sequence of words that remember where they are printed."""

import re
from collections.abc import Iterable, Sequence
from itertools import count
from typing import NamedTuple

from msgspec import Struct

from office.sessions.documents.compare.breaks import DRAFT_LABEL, PAGE_NUMBER, RULE, running_lines
from office.sessions.documents.compare.clauses import Clause
from office.sessions.documents.content import GRID

MARGIN = GRID // 15  # 2 cm of an A4 page
UNPRINTED = -1  # the index of a Word file's word that was not found on its pages
StoredPage = Sequence[Sequence[tuple[str, int, int, int, int]]]


class Token(Struct, eq=False):
    """A word. `index` counts the words of its page, and `starts` says that a paragraph begins."""

    text: str
    page: int
    index: int
    left: int
    top: int
    right: int
    bottom: int
    starts: bool

    @property
    def middle(self) -> int:
        return (self.top + self.bottom) // 2

    def is_level_with(self, other: Token) -> bool:
        return self.page == other.page and self.top <= other.middle <= self.bottom


Words = list[Token]


class VersionText(NamedTuple):
    """The clauses of a version, and the words that they are made of, in the same order."""

    clauses: list[Clause]
    words: Words


def text_of(words: Iterable[Token]) -> str:
    return " ".join(word.text for word in words)


def letters_of(words: Iterable[Token]) -> str:
    return "".join(text_of(words).split())


def _text_as_page(text: str) -> StoredPage:
    return [
        [(word, 10 * x, MARGIN + 10 * y, 9, 9) for x, word in enumerate(line.split())]
        for y, line in enumerate(text.splitlines())
    ]


def read_page(number: int, stored: StoredPage | str) -> list[Words]:
    indexes = count()
    page = [
        [
            Token(text, number, next(indexes), x, y, x + width, y + height, starts=False)
            for text, x, y, width, height in paragraph
        ]
        for paragraph in (_text_as_page(stored) if isinstance(stored, str) else stored)
    ]
    printed = _page_number(number, page)
    page = [
        [token for token in words if token.text.strip() and token not in printed] for words in page
    ]
    page = [words for words in page if words and not _is_decoration(words, page)]
    for words in page:
        words[0].starts = True
    return page


def _page_number(number: int, page: list[Words]) -> Words:
    words = [word for paragraph in page for word in paragraph]
    by_height = sorted(words, key=lambda word: word.middle)
    for edge in by_height[:1] + by_height[-1:]:
        line = [word for word in words if edge.is_level_with(word)]
        reach = 2 * (edge.bottom - edge.top)
        near = sum(abs(word.middle - edge.middle) < reach for word in words) > len(line)
        # In the margin it may stand beside a footer.
        beside = [entry for entry in page if entry and entry[0] in line] if _in_margin(edge) else []
        for tokens in (line, *beside):
            printed = PAGE_NUMBER.fullmatch(text_of(tokens))
            least = number if near and not _in_margin(edge) else 1
            if printed and least <= int(printed[1]) <= number:
                return tokens
    return []


def _is_decoration(words: Words, page: list[Words]) -> bool:
    text = text_of(words)
    if DRAFT_LABEL.fullmatch(text):
        return text != "Dự thảo" or _stands_alone(words, page)
    return bool(RULE.fullmatch(text) and re.search(r"\S{3}", text))  # "- -" are empty cells


def _in_margin(word: Token) -> bool:
    return not MARGIN < word.middle < GRID - MARGIN


def _stands_alone(words: Words, page: list[Words]) -> bool:
    others = (word for paragraph in page if paragraph is not words for word in paragraph)
    return not any(words[0].top <= word.middle <= words[-1].bottom for word in others)


def _edges(page: list[Words]) -> list[Words]:
    """Return the first and last paragraphs of a page that may be a header or footer.

    One with text beside it is left out, as a table's cell, unless it lies in the margin.
    """
    outer = page[:2] + page[2:][-2:]
    return [words for words in outer if _in_margin(words[0]) or _stands_alone(words, page)]


def headers_of(pages: Sequence[list[Words]]) -> list[str]:
    return running_lines([[text_of(words) for words in _edges(page)] for page in pages])


def split_headers(
    pages: Sequence[list[Words]], headers: set[str]
) -> tuple[list[Words], list[Words]]:
    """Return the other words of each page, and each header or footer once."""
    result = {
        text: words for page in pages for words in page if (text := text_of(words)) in headers
    }
    body = [[w for words in page if text_of(words) not in headers for w in words] for page in pages]
    return body, [result[text] for text in sorted(result)]
