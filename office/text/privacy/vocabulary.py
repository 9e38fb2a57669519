"""Splits a text into words and looks them up in word lists, which are read at their first use."""

import re
import tomllib
import unicodedata
from collections.abc import Iterable
from functools import cache, lru_cache
from pathlib import Path

APOSTROPHES = "'’`\u2018\u02bc\u00b4\u2032"  # with the signs that keyboards give for one
MARK = rf"\b[HKhk] ?[{APOSTROPHES}] ?(?=\w)"  # begins a highland name, as in `H'Nhung`
_WORD = re.compile(rf"(?:{MARK})?\w+(?:[{APOSTROPHES}]\w+)?")
LONGEST_PHRASE = 3
Phrase = tuple[tuple[str, str], ...]  # the `spelling` of each word


@lru_cache(maxsize=8192)
def spelling(word: str) -> tuple[str, str]:
    """Return letters and accents apart, so that `hòa` equals `hoà`."""
    signs = unicodedata.normalize("NFD", word.lower()).replace("đ", "d\u0335")
    letters = "".join(sign for sign in signs if not unicodedata.combining(sign))
    return letters, "".join(sorted(filter(unicodedata.combining, signs)))


@cache
def phrases(name: str, *, exact: bool = False) -> frozenset[Phrase]:
    """Return a list's entries. Unless `exact`, each is there without its accents too."""
    entries = _lists()[name].split(",")
    if name == "compounds":
        derived = Path(__file__).with_name("compounds.txt").read_text("utf-8").splitlines()
        entries += [*derived[1:], *_lists()["ordinary"].split(",")]
    return spelled(entries, exact=exact)


def spelled(entries: Iterable[str], *, exact: bool = False) -> frozenset[Phrase]:
    own = frozenset(tuple(map(spelling, re.findall(r"\w+", entry))) for entry in entries)
    return own if exact else own | {tuple((word[0], "") for word in phrase) for phrase in own}


@cache
def _lists() -> dict[str, str]:
    files = (Path(__file__).with_name(name) for name in ("vocabulary.toml", "contexts.toml"))
    return tomllib.loads("\n".join(file.read_text("utf-8") for file in files))


class Clause:
    """Words with no punctuation between them. An index out of range matches nothing."""

    def __init__(self, matches: list[re.Match[str]]) -> None:
        self._matches = matches
        self.words = [match[0] for match in matches]
        self._spellings = tuple(map(spelling, self.words))

    def word(self, at: int) -> str:
        return self.words[at] if 0 <= at < len(self.words) else ""

    def is_capitalised(self, at: int) -> bool:
        return self.word(at).istitle()

    def has(self, name: str, at: int, length: int = 1) -> bool:
        """Return whether the words from `at` are a phrase of the named word list."""
        inside = 0 <= at <= len(self.words) - length
        return inside and self._spellings[at : at + length] in phrases(name)

    def phrase_length(self, name: str, at: int) -> int:
        """Return the length of the list's longest phrase that starts here, or 0."""
        return next((size for size in range(LONGEST_PHRASE, 0, -1) if self.has(name, at, size)), 0)

    def follows(self, name: str, at: int) -> bool:
        return any(self.has(name, at - size, size) for size in range(1, LONGEST_PHRASE + 1))

    def span(self, at: int, length: int) -> tuple[int, int]:
        """Return the start and end in the text of `length` words from `at`."""
        return self._matches[at].start(), self._matches[at + length - 1].end()


def clauses(text: str) -> list[Clause]:
    parts = re.finditer(rf"(?:M(?:rs?|s)\.|{MARK}|[\w\s'’:])+", text)
    return [Clause(list(_WORD.finditer(text, *match.span()))) for match in parts]
