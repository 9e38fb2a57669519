"""Compares a source with what it said when a task was given."""

from collections.abc import Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from office.casework.tasks.rules import SourceChange
from office.kit.fingerprints import fingerprint_of

MIN_SIMILARITY = 0.6


class Snapshot(NamedTuple):
    """Fingerprints of a source's parts, each named as its `SourceChange`, the gravest first."""

    lead: str
    ending: str
    due: str
    words: str
    amended: str
    name: str

    def encode(self) -> str:
        return " ".join(self)


def snapshot_of(**parts: object) -> Snapshot:
    return Snapshot(**{name: fingerprint_of(value) for name, value in parts.items()})


def differences(seen: str, current: Snapshot) -> list[SourceChange]:
    """Return what differs from an encoded snapshot, the gravest first."""
    parts = zip(Snapshot._fields, seen.split(), current, strict=False)
    return [SourceChange(name) for name, old, new in parts if old != new]


def closest(quote: str, fragments: Sequence[str]) -> int | None:
    """Return the index of the fragment that is the quote's new wording, if any is like it."""
    words = quote.lower().split()
    scores = [
        (quote in fragment) + SequenceMatcher(None, words, fragment.lower().split()).ratio()
        for fragment in fragments
    ]
    best = max(scores, default=0)
    return scores.index(best) if best >= MIN_SIMILARITY else None
