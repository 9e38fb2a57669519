"""Pairs the clauses of two versions by their words, so that an insertion shifts nothing."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from enum import StrEnum, auto
from hashlib import sha256

from msgspec import Struct

from office.sessions.documents.compare.clauses import Clause

ALIKE = 0.45  # of their words: less is another clause
SAME_NUMBER = 0.25  # counts for so much more, so that a clause rewritten in place stays one
REACH = 60  # how far from the diagonal a partner is looked for; it bounds the time
_TOKEN = re.compile(r"\s*(?:\d+(?:[.,/]\d+)*|\w+|\S)")  # 10.000.000 changes as a whole
_FIGURE = re.compile(r"[-+]?\d[\d.,]*(?:/\d+)? ?%?")

Fragment = tuple[str, bool]  # a stretch of text, and whether the other version lacks it
Pair = tuple[Clause | None, Clause | None]


class Fate(StrEnum):
    SAME = auto()
    RENUMBERED = auto()
    CHANGED = auto()
    ADDED = auto()
    REMOVED = auto()
    MOVED = auto()


class CellChange(Struct, frozen=True):
    """A table's cell in both versions. It is placed in the new one, unless it was removed."""

    row: str
    column: str
    old: str
    new: str
    page: int
    y: int


class ClauseDiff(Struct, frozen=True):
    """One clause in both versions. `key` stays the same whenever the two are compared."""

    fate: Fate
    old: Clause | None
    new: Clause | None
    before: list[Fragment]
    after: list[Fragment]
    key: str
    cells: list[CellChange] = []
    only_cells: bool = False  # nothing else of it differs

    @property
    def counts(self) -> bool:
        """Whether it counts as a change. A new number alone does not."""
        return self.fate not in (Fate.SAME, Fate.RENUMBERED)


def compare(old: Sequence[Clause], new: Sequence[Clause]) -> list[ClauseDiff]:
    """Return every clause of both versions once, in the order of the new one."""
    pairs = list(_aligned(old, new))
    gone = {was.text: was for was, now in pairs if was and not now}
    moved = {
        id(now): gone.pop(now.text) for was, now in pairs if now and not was and now.text in gone
    }
    left = {id(was) for was in moved.values()}
    seen: Counter[str] = Counter()
    return [
        _diff_clause(moved.get(id(now), was), now, id(now) in moved, seen)
        for was, now in pairs
        if id(was) not in left
    ]


def _aligned(old: Sequence[Clause], new: Sequence[Clause]) -> Iterator[Pair]:
    was, now = ([(clause.place.level, clause.text) for clause in side] for side in (old, new))
    for tag, a, b, c, d in SequenceMatcher(None, was, now, autojunk=False).get_opcodes():
        gap = old[a:b], new[c:d]
        yield from zip(*gap, strict=True) if tag == "equal" else _paired(*gap)


def _paired(old: Sequence[Clause], new: Sequence[Clause]) -> Iterator[Pair]:
    a = c = 0
    for b, d in _best_partners(old, new):
        yield from ((was, None) for was in old[a:b])
        yield from ((None, now) for now in new[c:d])
        yield old[b], new[d]
        a, c = b + 1, d + 1
    yield from ((was, None) for was in old[a:])
    yield from ((None, now) for now in new[c:])


def _best_partners(old: Sequence[Clause], new: Sequence[Clause]) -> tuple[tuple[int, int], ...]:
    """Return the pairs of indexes, rising on both sides, that are most alike in sum."""
    words = [set(clause.text.lower().split()) for clause in new]
    best: list[tuple[float, tuple[tuple[int, int], ...]]] = [(0.0, ())] * (len(new) + 1)
    for a, was in enumerate(old):
        old_words, above, middle = set(was.text.lower().split()), best[:], a * len(new) // len(old)
        for c in range(max(0, middle - REACH), len(new)):
            best[c + 1] = max(above[c + 1], best[c], key=lambda way: way[0])
            near = c <= middle + REACH and was.place.level == new[c].place.level
            worth = _likeness(old_words, words[c], was, new[c]) if near else 0
            if worth >= ALIKE and above[c][0] + worth > best[c + 1][0]:
                best[c + 1] = above[c][0] + worth, (*above[c][1], (a, c))
    return best[-1][1]


def _likeness(old_words: set[str], new_words: set[str], was: Clause, now: Clause) -> float:
    """Score how alike two clauses are, by their shared words and their number."""
    if _FIGURE.fullmatch(was.text) and _FIGURE.fullmatch(now.text):
        return ALIKE  # a table's cell with another amount
    shared = 2 * len(old_words & new_words) / (len(old_words) + len(new_words) or 1)
    return shared + SAME_NUMBER * (bool(was.place.level) and was.place == now.place)


def _diff_clause(
    old: Clause | None, new: Clause | None, moved: bool, seen: Counter[str]
) -> ClauseDiff:
    """Compare one pair of clauses, either of which may be missing.

    Its key is a hash of both texts. `seen` counts the hashes, so that equal pairs get distinct
    keys.
    """
    texts = old.text if old else "", new.text if new else ""
    digest = sha256("\n".join(texts).encode()).hexdigest()[:16]
    seen[digest] += 1
    fate = Fate.MOVED if moved else _fate(old, new)
    return ClauseDiff(fate, old, new, *diff_words(*texts), f"{digest}-{seen[digest]}")


def _fate(old: Clause | None, new: Clause | None) -> Fate:
    if old is None or new is None:
        return Fate.ADDED if new else Fate.REMOVED
    if old.text != new.text:
        return Fate.CHANGED
    return Fate.SAME if old.place.own == new.place.own else Fate.RENUMBERED


def diff_words(old: str, new: str) -> tuple[list[Fragment], list[Fragment]]:
    """Return both texts in fragments, each marked if the other text lacks it."""
    if old == new:
        return [(old, False)], [(new, False)]
    steps = matched_stretches(old, new)
    before = [(was, differs) for was, _, differs in steps]
    return _tidied(before), _tidied([(now, differs) for _, now, differs in steps])


def merged_words(old: str, new: str) -> list[tuple[str, str]]:
    """Merge both texts into one list of stretches, each "removed", "added" or in both ("")."""
    results: list[tuple[str, str]] = []
    for was, now, differs in matched_stretches(old, new):
        apart = f" {now.lstrip()}" if was and now else now
        sides = [(was, Fate.REMOVED), (apart, Fate.ADDED)] if differs else [(now, "")]
        for words, fate in sides:
            results += [
                (text, fate if marked else "") for text, marked in _tidied([(words, differs)])
            ]
    return results


def matched_stretches(old: str, new: str) -> list[tuple[str, str, bool]]:
    """Return the texts as matching stretches: the old one, the new one, and whether they differ."""
    tokens = _TOKEN.findall(old), _TOKEN.findall(new)
    was, now = ([token.strip() for token in side] for side in tokens)
    steps = SequenceMatcher(None, was, now, autojunk=len(now) > 2000).get_opcodes()
    return [
        ("".join(tokens[0][a:b]), "".join(tokens[1][c:d]), tag != "equal")
        for tag, a, b, c, d in steps
    ]


def _tidied(fragments: list[Fragment]) -> list[Fragment]:
    """Leave the space before a marked stretch unmarked, and drop what is empty."""
    parts = (
        ((text[: -len(text.lstrip())], False), (text.lstrip(), marked))
        for text, marked in fragments
    )
    return [fragment for both in parts for fragment in both if fragment[0]]
