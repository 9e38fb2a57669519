"""Compares a body that was finished in Word with what the record says."""

from __future__ import annotations

import re
from collections import Counter
from difflib import SequenceMatcher
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.base import UserError
from office.official.prose import blocks_of, words_of

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.official.document import Block, Official

_FIGURE = re.compile(r"\d+(?:[.,/:]\d+)*")
_LEADING_ZERO = re.compile(r"(?<![\d.,])0+(?=\d)")
_NUMBERING = re.compile(r"(?:Điều )?\d{1,2}(?:\.\d{1,2})*[.)] ")
_WORD = re.compile(r"\w+")
LEAST_SHARED = 0.3  # of their words, for one line to count as another's new wording


class Difference(Struct, frozen=True):
    recorded: str
    uploaded: str  # the most similar line; empty if none is similar
    in_figures: bool  # else only the words differ


def find_differences(facts: str, text: str, body: Iterable[Block]) -> list[Difference]:
    """Return each line of `facts` that the body changes, and each of `text` that loses a figure."""
    uploaded = Counter(_lines(body))
    changed = []
    for words, is_fact in ((facts, True), (text, False)):
        for line in _lines(blocks_of(words)):
            if uploaded[line]:
                uploaded[line] -= 1
            else:
                changed.append((line, is_fact))
    candidates = {line: _words(line) for line, count in uploaded.items() if count}
    differences = []
    for line, is_fact in changed:
        similar = _most_similar(line, candidates)
        in_figures = not _keeps_figures(line, similar)
        if is_fact or in_figures:
            differences.append(Difference(line, similar, in_figures))
    return differences


def _lines(blocks: Iterable[Block]) -> list[str]:
    lines = words_of(blocks).splitlines()
    return [" ".join(line.split()).removesuffix("./.").rstrip(".;") for line in lines]


def _words(line: str) -> set[str]:
    return set(_WORD.findall(line.casefold()))


def _most_similar(line: str, candidates: dict[str, set[str]]) -> str:
    own = _words(line)
    shares = {
        other: len(own & words) / (len(own | words) or 1) for other, words in candidates.items()
    }
    best = max(shares, key=shares.__getitem__, default="")
    return best if best and shares[best] >= LEAST_SHARED else ""


def _figures(line: str) -> list[str]:
    """Return a line's figures without its numbering. `05/01` and `5/1` are the same."""
    numbering = _NUMBERING.match(line)
    figures = _FIGURE.findall(line, numbering.end() if numbering else 0)
    return [_LEADING_ZERO.sub("", figure) for figure in figures]


def _keeps_figures(recorded: str, uploaded: str) -> bool:
    """Whether all recorded figures are there, in their order."""
    remaining = iter(_figures(uploaded))
    return all(figure in remaining for figure in _figures(recorded))


def changed_figures(old: str, new: str) -> list[tuple[str, str]]:
    """Return the figures that were changed, added or removed, each as it was and as it is."""
    was, now = ([f for line in side.splitlines() for f in _figures(line)] for side in (old, new))
    changes = SequenceMatcher(None, was, now).get_opcodes()
    return [
        ("; ".join(was[a:b]), "; ".join(now[c:d])) for how, a, b, c, d in changes if how != "equal"
    ]


def require_figures(recorded: str, official: Official) -> None:
    """Refuse a paper that changes or omits a figure of these words, such as a vote's count."""
    for difference in find_differences("", recorded, official.blocks):
        raise UserError("paperwork.figure_fixed", line=difference.recorded[:300])


def require_filled(official: Official) -> None:
    """Refuse a paper in which a blank of its proposed text is left."""
    if re.search(r"……|\.{6}", words_of(official.blocks)):
        raise UserError("paperwork.blanks_left")
