"""Memoize values that are computed from pieces of the meeting's state.

State is immutable, so the same object always gives the same result. An event then costs in
proportion to what it changes, not to the size of the meeting.
"""

from collections.abc import Callable, Iterator, Mapping
from itertools import compress
from operator import is_, ne
from typing import Any

# A hub serves several meetings, and each one also as those outside a closed sitting know it.
RESULTS_KEPT = 4


def identical(before: tuple[object, ...], after: tuple[object, ...]) -> bool:
    """Compare two tuples item by item, by identity."""
    return len(before) == len(after) and all(map(is_, before, after, strict=False))


def changed_keys(before: Mapping[str, object], after: Mapping[str, object]) -> Iterator[str]:
    """Yield the keys of `after` whose values differ. A missing value counts as None."""
    return compress(after, map(ne, after.values(), map(before.get, after), strict=False))


def memoize_last[*Pieces, Result](
    compute: Callable[[*Pieces], Result], *, stable: bool = False
) -> Callable[[*Pieces], Result]:
    """Cache a function's last few results, keyed by the identity of its arguments."""
    # Holding the arguments keeps their ids unique.
    cache: dict[tuple[int, ...], tuple[Result, object]] = {}

    def wrapper(*args: *Pieces) -> Result:
        nonlocal cache
        key = tuple(map(id, args))
        if cached := cache.get(key):
            return cached[0]
        result = compute(*args)
        if stable:
            result = next((earlier for earlier, _ in cache.values() if earlier == result), result)
        # Replaced and never changed, because the rules run in several threads.
        cache = dict([(key, (result, args)), *cache.items()][:RESULTS_KEPT])
        return result

    return wrapper


def memoize_stable[*Pieces, Result](
    compute: Callable[[*Pieces], Result],
) -> Callable[[*Pieces], Result]:
    """Like `memoize_last`, but return an earlier result in place of an equal one.

    What is derived from the result then stays cached. Equal dictionaries may differ in order.
    """
    return memoize_last(compute, stable=True)


class MemoizedMap[Piece, Result]:
    """Maps a function over a dictionary's values, reusing the results for unchanged ones."""

    def __init__(self, compute: Callable[[Piece], Result]) -> None:
        self._compute = compute
        self._last: tuple[Mapping[str, Piece], dict[str, Result]] = {}, {}

    def of(self, pieces: Mapping[str, Piece]) -> dict[str, Result]:
        """Return the result for each key. No value may be None."""
        before, cached = self._last
        if pieces is before:
            return cached
        results: dict[str, Any] = dict(zip(pieces, map(cached.get, pieces), strict=True))
        for key in changed_keys(before, pieces):
            results[key] = self._compute(pieces[key])
        self._last = pieces, results
        return results
