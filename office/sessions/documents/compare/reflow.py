"""Takes the layout out of two versions, so that the same words make the same paragraphs.

A narrow table cell may cut a word into fragments on several lines. An anchor is a run of words that
occurs exactly once in each version, and so surely matches.
"""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import chain, pairwise

from office.sessions.documents.compare.breaks import Paragraph
from office.sessions.documents.compare.clauses import MARKS, clauses_of
from office.sessions.documents.compare.page_breaks import (
    repeated_heads,
    with_whole_rows,
    without_heads,
)
from office.sessions.documents.compare.words import (
    StoredPage,
    Token,
    VersionText,
    Words,
    headers_of,
    read_page,
    split_headers,
    text_of,
)

ANCHOR = 4  # words in a row that each version has just once
MOST_PAIRS = 1_000_000  # of words between two anchors; more is a rewrite, and is not aligned
MOST_REPLACED = 12  # words, such as the amounts of a row, that stand for as many others
SHORTEST_CUT_FIGURE = 4  # 7 above 5 is not 75
_AMOUNT = re.compile(r"\d{1,3}(\.\d{3})+(,\d+)?")

Pages = Sequence[StoredPage | str]


def reflow(old: Pages, new: Pages) -> tuple[VersionText, VersionText]:
    """Return the text of both versions without their layout.

    A header or footer comes once, at the end.
    """
    sides = [[read_page(*page) for page in enumerate(side, 1)] for side in (old, new)]
    headers = {text for side in sides for text in headers_of(side)}
    (was, was_headers), (now, now_headers) = (split_headers(side, headers) for side in sides)
    heads = repeated_heads(was) | repeated_heads(now)
    before, after = with_whole_rows(without_heads(was, heads), without_heads(now, heads))
    glued = break_alike(before, after)
    return _reflowed(before, was_headers, glued), _reflowed(after, now_headers, glued)


def _reflowed(words: Words, headers: list[Words], glued: set[Token]) -> VersionText:
    """Build a version's clauses from its words. A `glued` word is joined to the one before it."""
    results: list[tuple[int, list[str]]] = []
    for word in words:
        if word in glued:
            results[-1][1][-1] += word.text
        elif word.starts or not results:
            results.append((word.page, [word.text]))
        else:
            results[-1][1].append(word.text)
    body = [Paragraph(page, " ".join(texts)) for page, texts in results]
    clauses = clauses_of(body + [Paragraph(0, text_of(h)) for h in headers])
    return VersionText(clauses, [*words, *chain(*headers)])


def break_alike(old: Words, new: Words) -> set[Token]:
    """Make both versions begin their paragraphs at the same words, by changing `starts`.

    A break that only one has is dropped, unless a numbered clause begins there. Return the second
    and later fragments of cut words, which belong to the word before them.
    """
    glued: set[Token] = set()
    ends = 0, 0
    for a, b, c, d in match_words(old, new):
        glued.update(old[a + 1 : b], new[c + 1 : d])
        if (a, c) == ends and old[a].starts != new[c].starts:
            numbered = any(mark.match(text_of(new[c : c + 3])) for mark in MARKS)
            old[a].starts = new[c].starts = numbered and new[c - 1].text[-1] in ".;:"
        ends = b, d
    return glued


def match_words(old: Words, new: Words) -> Iterator[tuple[int, int, int, int]]:
    """Yield `(a, b, c, d)` wherever `old[a:b]` and `new[c:d]` stand for the same word.

    A range is longer than one only if the word is cut into fragments.
    """
    was, now = ([word.text for word in side] for side in (old, new))
    for (a, c), (b, d) in pairwise([(0, 0), *_anchors(was, now), (len(was), len(now))]):
        while a < b and c < d and (sizes := _same_word(old, new, range(a, b), range(c, d))):
            yield a, a + sizes[0], c, c + sizes[1]
            a, c = a + sizes[0], c + sizes[1]
        if 0 < (b - a) * (d - c) <= MOST_PAIRS:
            steps = SequenceMatcher(None, was[a:b], now[c:d], autojunk=False).get_opcodes()
            for _, i, j, k, m in steps:
                yield from _in_step(old, new, range(a + i, a + j), range(c + k, c + m))


def _in_step(old: Words, new: Words, was: range, now: range) -> Iterator[tuple[int, int, int, int]]:
    while was and now:
        if not (sizes := _same_word(old, new, was, now) or _replaced(old, new, was, now)):
            return
        yield was[0], was[0] + sizes[0], now[0], now[0] + sizes[1]
        was, now = was[sizes[0] :], now[sizes[1] :]


def _replaced(old: Words, new: Words, was: range, now: range) -> tuple[int, int] | None:
    """Pair the first words of two short ranges that differ but have equally many words.

    Return the number of fragments of that word in each version, or None if the ranges are too long
    or unequal.
    """
    if max(len(was), len(now)) > MOST_REPLACED:
        return None
    old_sizes, new_sizes = list(_sizes(old, was)), list(_sizes(new, now))
    return (old_sizes[0], new_sizes[0]) if len(old_sizes) == len(new_sizes) else None


def _sizes(words: Words, within: range) -> Iterator[int]:
    while within:
        amounts = (size for text, size in _mended(words, within) if _AMOUNT.fullmatch(text))
        yield (size := max(amounts, default=1))
        within = within[size:]


def _same_word(old: Words, new: Words, was: range, now: range) -> tuple[int, int] | None:
    """Return the number of fragments of each range's first word, or None if the words differ."""
    if old[was[0]].text == new[now[0]].text:
        return 1, 1
    new_sizes = dict(_mended(new, now))
    return next(
        ((size, new_sizes[text]) for text, size in _mended(old, was) if text in new_sizes), None
    )


def _mended(words: Words, within: range) -> Iterator[tuple[str, int]]:
    """Yield the first word, then each longer word that fragments on the next lines form with it.

    Each comes with its number of fragments.
    """
    text = words[within[0]].text
    yield text, 1
    for size, at in enumerate(within[1:ANCHOR], 2):
        if words[at - 1].is_level_with(words[at]):
            return
        text += words[at].text
        if not text.isdigit() or len(text) >= SHORTEST_CUT_FIGURE:
            yield text, size


def _anchors(old: list[str], new: list[str]) -> list[tuple[int, int]]:
    """Return the positions in `old` and `new` of the most anchors that keep the same order.

    This is the method of patience diff.
    """
    new_runs = _unique_runs(new)
    pairs = [(at, new_runs[run]) for run, at in _unique_runs(old).items() if run in new_runs]
    ends: list[int] = []
    lengths = []
    for _, place in pairs:
        lengths.append(length := bisect_left(ends, place))
        ends[length : length + 1] = [place]
    results: list[tuple[int, int]] = []
    for pair, length in zip(reversed(pairs), reversed(lengths), strict=True):
        if length == len(ends) - len(results) - 1:
            results.append(pair)
    return results[::-1]


def _unique_runs(words: list[str]) -> dict[tuple[str, ...], int]:
    runs = [tuple(words[at : at + ANCHOR]) for at in range(len(words))]
    counts = Counter(runs)
    return {run: at for at, run in enumerate(runs) if counts[run] == 1}
