"""Pairs the lines of two versions of a text that are neither equal nor wholly new."""

from collections.abc import Iterator, Sequence, Set
from itertools import pairwise

REACH = 40  # lines; a partner is looked for no further from a line's own place


def likeness(first: Set[str], second: Set[str]) -> float:
    """Return the share of all their words that two lines have in common."""
    return len(first & second) / (len(first | second) or 1)


def similar_pairs(
    old: Sequence[Set[str]], new: Sequence[Set[str]], least: float
) -> list[tuple[int, int]]:
    """Return the indexes of old and new lines whose likeness is at least `least`, in order.

    The most alike are paired first, and no two pairs cross.
    """
    scores = {}
    for at, words in enumerate(old):
        middle = at * len(new) // len(old)
        for other in range(max(0, middle - REACH), min(len(new), middle + REACH)):
            if (score := likeness(words, new[other])) >= least:
                scores[at, other] = score
    pairs: list[tuple[int, int]] = []
    for a, b in sorted(scores, key=scores.__getitem__, reverse=True):
        if all((a - c) * (b - d) > 0 for c, d in pairs):
            pairs.append((a, b))
    return sorted(pairs)


def between(
    pairs: Sequence[tuple[int, int]], old_count: int, new_count: int
) -> Iterator[tuple[range, range]]:
    """Yield the unpaired places of both sides before each pair, and those after the last."""
    for (a, b), (c, d) in pairwise([(-1, -1), *pairs, (old_count, new_count)]):
        yield range(a + 1, c), range(b + 1, d)
