"""When two petitions look like one matter, and what a person may say of them.

A `Wording` is an analyzed text. `USUAL` is the weight of an ordinary word, and `NAME` that of a
proper name. A hamlet's key is "#" and its name or number. `named` maps a noun, such as "road", to
the names that follow it, and `local` says that the text is about its own commune.
"""

import re
from enum import StrEnum, auto
from itertools import pairwise
from math import sqrt
from typing import NamedTuple

from office.casework.petitions.likeness.terms import NAME, USUAL, Wording
from office.kit.tabular.words import normalize_text
from office.kit.text import capfirst

ALIKE = 0.45  # from the same commune
ALIKE_ELSEWHERE = 0.7
ENOUGH = 3 * USUAL  # shared weight; one common noun is no likeness
POSSIBLE, LIKELY, LIKELY_ELSEWHERE = 0.14, 0.66, 0.75  # of `Evidence.strength`
MOST_NAMES = 4
MOST_PARTS = 10
_POLICY = re.compile(
    r" (?:chinh sach|che do|quy dinh|luat|nghi dinh|nghi quyet|thong tu|phu cap|tro cap|thu lao"
    r"|luong huu|tien luong|tang luong|bao hiem|bhyt|bhxh|hoc phi|vien phi|le phi|thue suat"
    r"|(?:nang|tang|giam|ha) muc|muc ho tro|bang gia|binh on|toan tinh) "
)
_BREAK = re.compile(r"(?<=[.;?!])\s+(?=\D)|\s*\n\s*")


class Verdict(StrEnum):
    MERGED = auto()
    REPEAT = auto()  # raised again; both count
    RELATED = auto()
    APART = auto()


class Match(NamedTuple):
    id: int
    score: float
    likely: bool


class Evidence(NamedTuple):
    """How alike two texts are. Each number is a cosine."""

    meaning: float
    distinct_meaning: float  # without what all texts of the register share
    topics: float
    words: float
    same_name: bool = False  # of a hamlet, road or river
    elsewhere: bool = False

    @property
    def score(self) -> float:
        """A number from 0 to 1 that orders the matches."""
        score = 0.85 * self._mix(max(0, self.distinct_meaning)) + 0.15 * self.same_name
        return score / 2 if self.elsewhere else score

    @property
    def strength(self) -> float:
        """The number that decides what is shown. It does not depend on the other petitions."""
        return self._mix(self.meaning) + 0.05 * self.same_name

    @property
    def is_possible(self) -> bool:
        return self.strength >= (LIKELY_ELSEWHERE if self.elsewhere else POSSIBLE)

    @property
    def is_likely(self) -> bool:
        return self.strength >= (LIKELY_ELSEWHERE if self.elsewhere else LIKELY)

    def _mix(self, meaning: float) -> float:
        return 0.55 * meaning + 0.35 * self.topics + 0.1 * self.words


def common_terms(first: Wording, other: Wording) -> set[str]:
    return first.weights.keys() & other.weights.keys()


def other_hamlets(first: Wording, other: Wording) -> bool:
    return bool(first.hamlets and other.hamlets) and first.hamlets.keys().isdisjoint(other.hamlets)


def other_sites(first: Wording, other: Wording) -> bool:
    return _other_names(first, other) or (
        other_hamlets(first, other) and not _names_hamlet(first, other)
    )


def _other_names(first: Wording, other: Wording) -> bool:
    namesakes = first.named.keys() & other.named.keys()
    return any(first.named[noun].isdisjoint(other.named[noun]) for noun in namesakes)


def _names_hamlet(first: Wording, other: Wording) -> bool:
    return any(
        key in right.hamlets or (" " in key and f" {key[1:]} " in right.plain)
        for left, right in ((first, other), (other, first))
        for key in left.hamlets
    )


def names_in(wording: Wording) -> list[str]:
    hamlets = [
        normalize_text(written) if " " not in key else key[1:]
        for key, written in wording.hamlets.items()
    ]
    others = [
        f"{left.key} {right.key}"
        for left, right in pairwise(wording.terms)
        if left.weight == right.weight == NAME and f" {left.key} {right.key} " in wording.plain
    ]
    return [*hamlets, *others][:MOST_NAMES]


def shares_name(first: Wording, other: Wording) -> bool:
    return _names_hamlet(first, other) or any(
        f" {name} " in other.plain for name in names_in(first)
    )


def spans_communes(first: Wording, other: Wording) -> bool:
    """Return whether texts from two communes may be about one matter.

    That is so for a policy, and for a road or river that both name.
    """
    if first.local or other.local:
        return False
    policy = all(_POLICY.search(wording.plain) for wording in (first, other))
    return policy or bool(first.named.keys() & other.named.keys())


def word_cosine(first: Wording, other: Wording) -> float:
    """Return the weight of the shared terms relative to both texts, from 0 to 1."""
    both = sum(min(first.weights[key], other.weights[key]) for key in common_terms(first, other))
    return both and both / sqrt(first.total * other.total)


def overlap(first: Wording, other: Wording) -> float:
    """Return the share of common terms, from 0 to 1.

    The shorter text counts more, because a half-typed line is short.
    """
    both = sum(min(first.weights[key], other.weights[key]) for key in common_terms(first, other))
    if not both or (both < ENOUGH and both < max(first.total, other.total)):
        return 0
    short, long = sorted((first.total, other.total))
    return both / sqrt(short * sqrt(short * long))


def likeness(first: Wording, other: Wording, *, same_place: bool) -> float:
    """Return how alike two petitions are, or 0 if they are not worth a person's look."""
    elsewhere = not same_place and not spans_communes(first, other)
    if _other_names(first, other) or elsewhere or other_hamlets(first, other):
        return 0
    score = overlap(first, other)
    return score if score >= (ALIKE if same_place else ALIKE_ELSEWHERE) else 0


def proposed_parts(text: str) -> list[str]:
    """Cut a text into its sentences, as a start for whoever splits it."""
    parts = [part.strip(" ;") for part in _BREAK.split(text) if part.strip(" ;")]
    parts = [capfirst(part) for part in parts]
    last = MOST_PARTS - 1
    return [*parts[:last], " ".join(parts[last:])] if len(parts) > MOST_PARTS else parts
