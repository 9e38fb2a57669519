"""Tells the same text in another format, and a revised one, from a text that merely looks alike."""

import re
from enum import StrEnum, auto
from itertools import pairwise

from office.sessions.documents.intake.guessing.items import terms_of

SAME, REVISED, SAME_TITLE = 0.9, 0.55, 0.75
_WORD = re.compile(r"\w+(?:[.,]\d+)*%?")
_PAGE_NUMBER = re.compile(r"(?im)^\W*\d{1,4}(?: ?/ ?\d{1,4})?\W*$|\btrang \d+(?: ?/ ?\d+)?")


class Likeness(StrEnum):
    SAME = auto()
    REVISED = auto()


def overlap_ratio(first: set[str], other: set[str]) -> float:
    return 2 * len(first & other) / (len(first) + len(other) or 1)


def phrases(text: str) -> set[str]:
    """Return the pairs of neighbouring words, which do not depend on line and page breaks."""
    return set(map(" ".join, pairwise(_WORD.findall(text.lower()))))


def titles_agree(first: str, other: str) -> bool:
    """Return whether two titles are nearly the same.

    Drafts on different matters share much of their text, but not their titles.
    """
    return overlap_ratio(terms_of(first), terms_of(other)) >= SAME_TITLE


def compare(first: str, other: str, *, same_format: bool) -> tuple[Likeness | None, int]:
    """Return what two texts are to each other, and how many of a hundred phrases they share.

    A word processor's file and its PDF differ in page numbers and the order of cells, so some
    difference counts for nothing between formats, unless it is in a figure.
    """
    share = overlap_ratio(phrases(first), phrases(other))
    if share >= (1 if same_format else SAME) and not (
        _lacks_figure(first, other) or _lacks_figure(other, first)
    ):
        return Likeness.SAME, int(100 * share)
    return (Likeness.REVISED if share >= REVISED else None), min(99, int(100 * share))


def _lacks_figure(first: str, other: str) -> bool:
    """Return whether `other` has a figure that `first` lacks, apart from page numbers."""
    words = _WORD.findall(_PAGE_NUMBER.sub("", other))
    return bool({word for word in words if word[0].isdigit()}.difference(_WORD.findall(first)))
