"""Prints the compound words of Vietnamese texts, for `office/text/privacy/compounds.txt`.

python -m scripts.compounds FILE... > office/text/privacy/compounds.txt

A pair of syllables counts if it is common, and mostly holds together better than its neighbours.
"""

import re
import sys
import unicodedata
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import pairwise
from pathlib import Path

from office.text.privacy.vocabulary import phrases, spelling

HEADING = "# Written by scripts/compounds.py. For its sources, see docs/decisions/0148-masks.md."
LEAST_COUNT = 3
LEAST_SHARE = 0.6  # of a pair's occurrences, in which it must beat both neighbours
_SYLLABLE = re.compile(
    r"(?:[bcdghklmnprstvx]|[cgknpt]h|ngh?|tr|q)?[aeiouy]{1,3}(?:[cmnpt]|ch|n[gh])?"
)


def compounds_in(texts: Iterable[str]) -> list[str]:
    """Return the sorted pairs of syllables that the texts use as one word."""
    runs = [run for text in texts for run in _runs(text)]
    syllables = Counter(word for run in runs for word in run)
    pairs = Counter(pair for run in runs for pair in pairwise(run))
    wins: Counter[tuple[str, str]] = Counter()
    for run in runs:
        own = list(pairwise(run))
        bonds = [0.0, *(pairs[a, b] ** 2 / (syllables[a] * syllables[b]) for a, b in own), 0.0]
        wins.update(
            pair for at, pair in enumerate(own) if bonds[at + 1] >= max(bonds[at], bonds[at + 2])
        )
    return sorted(
        " ".join(pair)
        for pair, count in wins.items()
        if count >= max(LEAST_COUNT, LEAST_SHARE * pairs[pair])
    )


def _runs(text: str) -> Iterator[list[str]]:
    """Yield runs of syllables. A capital begins a new run, so that no name is taken for a word."""
    apart = phrases("particles", exact=True) | phrases("titles", exact=True)
    run: list[str] = []
    for token in re.findall(r"\w+|[^\w\s]", unicodedata.normalize("NFC", text)):
        is_word = _SYLLABLE.fullmatch(spelling(token)[0]) and (spelling(token),) not in apart
        if not (is_word and token.islower()):
            yield run
            run = []
        if is_word:
            run.append(token.lower())
    yield run


if __name__ == "__main__":
    found = compounds_in(Path(name).read_text("utf-8") for name in sys.argv[1:])
    print(HEADING, *found, sep="\n")
