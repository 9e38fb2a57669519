"""Finds the words of a Word file on its printed pages, so that a tablet can mark them."""

from itertools import chain, pairwise
from typing import TYPE_CHECKING

from office.sessions.documents.compare.breaks import Paragraph
from office.sessions.documents.compare.clauses import Clause, Place, clauses_of
from office.sessions.documents.compare.page_breaks import (
    repeated_heads,
    with_whole_rows,
    without_heads,
)
from office.sessions.documents.compare.reflow import Pages, break_alike, match_words
from office.sessions.documents.compare.words import (
    UNPRINTED,
    Token,
    VersionText,
    Words,
    headers_of,
    read_page,
    split_headers,
    text_of,
)

if TYPE_CHECKING:
    from office.sessions.documents.compare.docx_text import DocxText


def place_both(
    old: DocxText, old_pages: Pages, new: DocxText, new_pages: Pages
) -> tuple[VersionText, VersionText]:
    """Return the clauses and words of two Word files, each word with its printed position.

    The text comes from the files. The pages only tell where a word stands.
    """
    was, now = ([_tokens(part) for part in text] for text in (old, new))
    break_alike(was[0], now[0])
    return _placed(was, old_pages), _placed(now, new_pages)


def _tokens(paragraphs: list[str]) -> Words:
    return [
        Token(word, 1, UNPRINTED, 0, 0, 0, 0, starts=not at)
        for paragraph in paragraphs
        for at, word in enumerate(paragraph.split())
    ]


def _placed(parts: list[Words], pages: Pages) -> VersionText:
    """Locate a file's words on its pages, and cut them into clauses. The first part is the body."""
    body, *asides = parts
    printed = _printed(pages, body)
    for words in parts:
        printed = _locate(words, printed)
    clauses = clauses_of(_paragraphs(body))
    clauses += [Clause(Place(), text, page) for page, text in _paragraphs([*chain(*asides)])]
    return VersionText(clauses, [*chain(*parts)])


def _printed(pages: Pages, body: Words) -> Words:
    """Return the words of the pages, as far as possible in the file's order."""
    read = [read_page(*page) for page in enumerate(pages, 1)]
    words, headers = split_headers(read, set(headers_of(read)))
    _, whole = with_whole_rows([body], without_heads(words, repeated_heads(words)))
    return [*whole, *chain(*headers)]


def _locate(words: Words, printed: Words) -> Words:
    """Set each of `words` to its printed position. Return the printed words that match none.

    A word that is not found is placed after the one before it, with the index `UNPRINTED`.
    """
    pairs = [(a, c) for a, _, c, _ in match_words(words, printed)]
    for (a, c), (b, d) in pairwise([(-1, -1), *pairs, (len(words), len(printed))]):
        # What is printed otherwise, such as an equation, takes the words between its neighbours.
        for at, other in zip(range(a + 1, b), range(c + 1, d), strict=False):
            _copy_position(words[at], printed[other])
    for at, other in pairs:
        _copy_position(words[at], printed[other])
    last = next((word for word in words if word.index != UNPRINTED), None)
    for word in words:
        if word.index != UNPRINTED:
            last = word
        elif last:
            _copy_position(word, last)
            word.index, word.left = UNPRINTED, last.right
    taken = {other for _, other in pairs}
    return [word for at, word in enumerate(printed) if at not in taken]


def _copy_position(word: Token, to: Token) -> None:
    word.page, word.index = to.page, to.index
    word.left, word.top, word.right, word.bottom = to.left, to.top, to.right, to.bottom


def _paragraphs(words: Words) -> list[Paragraph]:
    starts = [at for at, word in enumerate(words) if word.starts or not at]
    spans = pairwise([*starts, len(words)])
    return [Paragraph(words[start].page, text_of(words[start:end])) for start, end in spans]
