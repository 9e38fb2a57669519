"""Decides which kinds of evidence have been right often enough to be shown.

Each kind is tested by replaying the council's earlier decisions. A `presumed` kind is shown until
it fails; any other must first be proven.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from enum import StrEnum, auto
from typing import NamedTuple

REQUIRED_PERCENT = 85
# Counted against every new kind, so that luck is not enough: it takes 12 of 12, or 17 of 18.
ASSUMED_MISSES = 2
# A long good record must not hide that the council has changed its practice.
RECENT_CASES, MAX_RECENT_MISSES = 20, 4
MAX_CASES_PER_WORDING = 5


class Kind(StrEnum):
    """The kinds of evidence, in the order in which they are tried."""

    ADDRESSEE = auto()  # the voters name a level or a body
    PLACE = auto()  # a commune answers its own voters
    SAME_WORDING = auto()
    SUBJECT = auto()  # the law gives the thing to one level
    FIELD = auto()  # the keywords of a body's field of work
    SIMILAR = auto()
    VAGUE_KEYWORD = auto()
    FIELD_PRACTICE = auto()  # what was decided in the same field
    LEVEL_PRACTICE = auto()  # who led at the same level


class Trial(NamedTuple):
    """A replayed decision: whether each kind that had an answer was right."""

    wording: int  # copies share this number
    outcomes: Mapping[Kind, bool]


class Standing(StrEnum):
    PROVEN = auto()
    PRESUMED = auto()  # it passed on the sample petitions, and has not failed here
    UNPROVEN = auto()
    FAILED = auto()


class TrackRecord(NamedTuple):
    right: int
    cases: int
    standing: Standing

    @property
    def trusted(self) -> bool:
        return self.standing in (Standing.PROVEN, Standing.PRESUMED)


def judge(outcomes: Sequence[bool], *, presumed: bool) -> TrackRecord:
    """Return the track record of a series of right and wrong outcomes, given the latest first.

    A single miss never makes it fail.
    """
    right, cases = sum(outcomes), len(outcomes)
    below = 100 * right < REQUIRED_PERCENT * cases and cases - right > 1
    if below or outcomes[:RECENT_CASES].count(False) > MAX_RECENT_MISSES:
        return TrackRecord(right, cases, Standing.FAILED)
    if 100 * right >= REQUIRED_PERCENT * (cases + ASSUMED_MISSES):
        return TrackRecord(right, cases, Standing.PROVEN)
    return TrackRecord(right, cases, Standing.PRESUMED if presumed else Standing.UNPROVEN)


def judge_kinds(trials: Sequence[Trial], presumed: Collection[Kind]) -> dict[Kind, TrackRecord]:
    """Judge each kind where it would be shown: on the trials that no earlier kind answers."""
    records = {}
    for kind in Kind:
        records[kind] = judge(_outcomes(trials, kind), presumed=kind in presumed)
        if records[kind].trusted:
            trials = [trial for trial in trials if kind not in trial.outcomes]
    return records


def first_trusted(kinds: Collection[Kind], records: Mapping[Kind, TrackRecord]) -> Kind | None:
    """Return the first of these kinds, in the order of `records`, that may be shown."""
    return next((kind for kind in records if kind in kinds and records[kind].trusted), None)


def _outcomes(trials: Sequence[Trial], kind: Kind) -> list[bool]:
    """Return whether a kind was right in each trial.

    A sentence that many communes send counts once, or a few times for `SAME_WORDING`.
    """
    limit = MAX_CASES_PER_WORDING if kind is Kind.SAME_WORDING else 1
    seen: Counter[int] = Counter()
    outcomes = []
    for trial in trials:
        if kind in trial.outcomes and seen[trial.wording] < limit:
            seen[trial.wording] += 1
            outcomes.append(trial.outcomes[kind])
    return outcomes
