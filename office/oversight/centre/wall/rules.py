"""Decides when the wall's figures are counted again, and which communes it names.

Counting loads the hub, which also runs the votes. So each count earns a rest of `RESTS` times as
long as it took, and the rest that has not yet passed is "owed". Times are in microseconds.
"""

from collections.abc import Mapping
from typing import NamedTuple

from hub.meeting.base import SECOND

SOONEST, LATEST, LONGEST_VOTE = 2 * SECOND, 60 * SECOND, 900 * SECOND
RESTS = 30  # times as long as the figures took
CREDIT = 120 * SECOND  # of rest that may be put off, so that a lone change need not wait
NAMED = 4


def wait_for(age: int, owed: int, changed: bool, voting: bool) -> int:
    """Return the microseconds until the figures may be counted again.

    `age` is that of the last count, and `owed` the rest that earlier counts have earned. Even
    without a change they are counted again, since deadlines pass. A clock that was set back gives
    0.
    """
    if changed and not voting:
        rest = max(SOONEST, owed - CREDIT)
    else:
        rest = max(LONGEST_VOTE if voting else LATEST, owed)
    return 0 if age < 0 else max(0, rest - age)


def owed_after(age: int, owed: int, cost: int) -> int:
    """Return the rest that is owed after one more count."""
    return max(0, owed - max(0, age)) + RESTS * cost


class Where(NamedTuple):
    named: dict[int, int]  # the communes with most
    others: list[int]  # the counts of the rest
    unplaced: int


def where_of(counts: Mapping[int | None, int]) -> Where:
    """Divide counts by commune into those that are named, the others, and those without one."""
    placed = [(commune, count) for commune, count in counts.items() if commune]
    return Where(dict(placed[:NAMED]), [value for _, value in placed[NAMED:]], counts.get(None, 0))
