"""Counts and orders promises by what has become of them."""

from __future__ import annotations

from collections import Counter
from datetime import date
from typing import TYPE_CHECKING

from office.publishing.promises.public import Outcome, Promise

if TYPE_CHECKING:
    from collections.abc import Iterable


def counted(some: Iterable[Promise], today: date) -> dict[Outcome, int]:
    """The counts add up to all. Those without a deadline are named only if there are any."""
    counts = Counter(it.outcome(today) for it in some)
    return {it: counts[it] for it in Outcome if counts[it] or it is not Outcome.UNDATED}


def urgent_first(some: Iterable[Promise]) -> list[Promise]:
    return sorted(some, key=lambda it: (bool(it.kept_on) and not it.disputed, it.due or date.max))
