"""Undoes what a page break does to a table: its head is repeated, and a row is cut in two.

"Letters" are text without spaces, and `other` is the letters of the version that this one is
compared with. `tail` is the last words of a page, and `top` the first of the next.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import accumulate, chain, pairwise

from office.sessions.documents.compare.words import Token, Words, letters_of

ROW_WORDS = 400  # of a head, or of a row on one page, at most
MOST_HEADS = 200
CONTEXT = 3  # words beside a break that the other version must have too
SLACK = 3  # of the grid, for rounding
_AMOUNT = re.compile(r"\d+([.,]\d+)+|(?!19|20)\d{3,}")


def repeated_heads(pages: Sequence[Words]) -> set[str]:
    """Return the letters of repeated table heads: rows that begin a page and stand on the one
    before.
    """
    heads = set()
    for before, page in pairwise(filter(None, pages)):
        starts = (at for at, word in enumerate(before) if _is_copy(word, page[0]))
        size = max((_count_copied(before[at : at + ROW_WORDS], page) for at in starts), default=0)
        if head := next(_whole_rows(page, size), None):
            heads.add(letters_of(head))
    return heads


def _is_copy(first: Token, other: Token) -> bool:
    return first.text == other.text and abs(first.left - other.left) <= SLACK


def _count_copied(original: Words, page: Words) -> int:
    """Return how many words the page repeats. A row with an amount is data, never a head."""
    for at, (token, other) in enumerate(zip(original, page, strict=False)):
        is_unit = token.text == "1.000" and letters_of(page[at + 1 : at + 2]).startswith("đồng")
        if not _is_copy(token, other) or (_AMOUNT.fullmatch(token.text) and not is_unit):
            return at
    return min(len(original), len(page))


def _whole_rows(page: Words, most: int) -> Iterator[Words]:
    """Yield each start of a page, of up to `most` words, that forms whole table rows, longest
    first.
    """
    for size in range(most, 1, -1):
        head, rest = page[:size], page[size : size + ROW_WORDS]
        bottom = max(word.bottom for word in head)
        ends_right = not rest or rest[0].right < head[-1].left
        has_cells = any(_starts_cell(*pair) for pair in pairwise(head))
        if has_cells and ends_right and all(word.middle > bottom for word in rest):
            yield head


def _starts_cell(before: Token, word: Token) -> bool:
    """Return whether a word is far enough to the right of the one before to begin another cell."""
    gap = word.left - before.right
    return gap > ((word.bottom - word.top) // 2 if before.is_level_with(word) else 0)


def without_heads(pages: Sequence[Words], heads: set[str]) -> list[Words]:
    """Remove all copies of each table head but the first, wherever the pages break."""
    words = [word for page in pages for word in page]
    letters = letters_of(words)
    offsets = accumulate((len(letters_of([word])) for word in words), initial=0)
    index = {offset: at for at, offset in enumerate(offsets)}
    copies: set[Token] = set()
    for head in sorted(heads)[:MOST_HEADS]:
        spans = (match.span() for match in re.finditer(re.escape(head), letters))
        rows = [words[index[a] : index[b]] for a, b in spans if a in index and b in index]
        copies.update(*rows[1:])
    return [[word for word in page if word not in copies] for page in pages]


def with_whole_rows(old: Sequence[Words], new: Sequence[Words]) -> tuple[Words, Words]:
    """Return the words of both versions, with rows rejoined where that makes them more alike."""
    # Both may cut the same row, so neither is a sure guide to the other at first.
    guess = _join_pages(new, letters_of(chain(*old)), always=True)
    before = _join_pages(old, letters_of(chain(*new, guess)))
    after = _join_pages(new, letters_of(before))
    return _join_pages(old, letters_of(after)), after


def _join_pages(pages: Sequence[Words], other: str, *, always: bool = False) -> Words:
    """Join pages into one list of words, with each cut cell rejoined as the `other` version has it.

    Words only move past cells to their right, so rows or amounts that changed places still differ.
    """
    words: Words = []
    for page in pages:
        tail, top = words[-ROW_WORDS:], page[:ROW_WORDS]
        if tail and letters_of(tail[-4 * CONTEXT :] + top[: 4 * CONTEXT]) not in other:
            cut = tail + top
            rejoined = _rejoined(tail, top, other)
            better = _unknown_seams(rejoined, cut, other) < _unknown_seams(cut, rejoined, other)
            if better or always:
                words[-len(tail) :] = rejoined + page[ROW_WORDS:]
                continue
        words += page
    return words


def _rejoined(tail: Words, top: Words, other: str) -> Words:
    """Merge the end of one page and the top of the next, so that each cut cell is whole again."""
    done: Words = []
    while top and (at := _end_of_cell(tail, top, other)):
        done, tail = done + tail[:at], tail[at:]
        size = _rest_of_cell(top, tail, other)
        done, top = done + top[:size], top[size:]
    return done + tail + top


def _end_of_cell(tail: Words, top: Words, other: str) -> int:
    """Return where in `tail` the cell ends that `top` continues; 0 if nothing is to its right."""
    first = len(tail)
    while first and tail[first - 1].left >= top[0].right:
        first -= 1
    if not first:
        return 0
    for at in range(first, len(tail) + 1):
        if letters_of([*tail[:at][-CONTEXT:], top[0]]) in other and _may_end(tail, at):
            return at if tail[at:] else 0
    return next((at for at in range(first, len(tail)) if _starts_cell(tail[at - 1], tail[at])), 0)


def _may_end(tail: Words, at: int) -> bool:
    """Return whether a cell may end before the word at this index."""
    return at == len(tail) or _starts_cell(tail[at - 1], tail[at])


def _rest_of_cell(top: Words, later_cells: Words, other: str) -> int:
    """Return how many words at the top of the page belong to its first cell."""
    limit = min(word.left for word in later_cells)
    for size, (before, word) in enumerate(pairwise(top), 1):
        if word.right > limit or word.middle < before.top:
            return size
        if before.is_level_with(word) and not _starts_cell(before, word):
            continue
        continues = letters_of(top[: size + 1][-CONTEXT - 1 :]) in other
        in_column = word.right > top[0].left and not before.is_level_with(word)
        is_next_row = word.right < top[0].left and word.text.rstrip(".").isdigit()
        if is_next_row or not (continues or (in_column and word.text[0].islower())):
            return size
    return len(top)


def _unknown_seams(order: Words, rival: Words, other: str) -> int:
    """Count the joints between words in `order` that the other version does not confirm.

    Only joints that `rival`, another order of the same words, lacks are counted. The order with
    fewer is the likelier one.
    """
    shared = set(pairwise(rival))
    seams = (at for at, pair in enumerate(pairwise(order), 1) if pair not in shared)
    return sum(letters_of(order[max(0, at - 2) : at + 2]) not in other for at in seams)
