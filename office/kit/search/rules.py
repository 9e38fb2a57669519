"""How texts are matched, ranked and marked. All folding is done here, so both databases agree.

A text is kept as its *terms*, one string with a space around each: the folded words in their order,
then the title's words again behind `§`, then the words that have diacritics, with them.
"""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache

from msgspec import Struct

from hub.meeting.sitting.names import TONES, fold

LONGEST_QUERY = 200
LONGEST_WORD = 64  # PostgreSQL refuses to index a very long one
SNIPPET, LEAD = 220, 60  # characters in all, and before the first word that was sought
TITLE, GAP = "§", "|"
# `1.284` is one number; `A02` is a letter and a number.
_WORD = re.compile(r"[1-9]\d{0,2}(?:\.\d{3})+(?!\d)|\d+|(?:[^\W\d_][\u0300-\u036f]*)+")
_PHRASE = re.compile(r'["“”][^"“”]*["“”]|\S+')

Piece = tuple[str, bool]  # a stretch of text, and whether it was sought


class Query(Struct, frozen=True):
    """What was typed. Words in quotes, or joined as in `112/BC-HĐND`, must stand together."""

    words: list[str]
    phrases: list[str]
    accented: list[str]

    def matches(self, terms: str) -> bool:
        """Say whether a text has all that was typed, whatever its diacritics."""
        return bool(self.phrases) and all(f" {phrase} " in terms for phrase in self.phrases)

    def rank(self, terms: str) -> tuple[int, ...]:
        """Return how close a match is; the larger the closer."""
        whole, title = f" {' '.join(self.words)} ", terms[: terms.index(GAP)]
        return (
            sum(f" {word} " in terms for word in self.accented),
            whole == title,
            whole in title,
            whole in terms,
            sum(f" {word} " in title for word in self.words),
        )

    def tiers(self) -> list[list[str]]:
        """Return the terms to ask an index for in turn, so that a cap cuts off the worst."""
        in_title = [TITLE + word for word in self.words]
        exact = [in_title + self.accented, self.words + self.accented] if self.accented else []
        return [*exact, in_title, self.words]


def tidy_query(typed: str) -> str:
    """Return a typed line as it is searched and shown."""
    return " ".join(typed[:LONGEST_QUERY].split())


def parse(typed: str) -> Query:
    """Return the query that a typed line means; no sign in it is an operator but quotes."""
    phrases = [" ".join(_words(part)) for part in _PHRASE.findall(typed)]
    return Query(_words(typed), [one for one in phrases if one], _accented(_WORD.findall(typed)))


def terms_of(title: str, text: str) -> str:
    """Return the terms by which something is found."""
    in_title, in_text = _WORD.findall(title), _WORD.findall(text)
    named = [*map(_folded, in_title)]
    extra = [*(TITLE + word for word in named), *_accented(in_title + in_text)]
    return " ".join(["", *named, GAP, *map(_folded, in_text), GAP, *extra, ""])


def marked(query: Query, text: str) -> list[Piece]:
    """Return a text in pieces; sought words that follow one another are one piece."""
    pieces: list[Piece] = []
    done = 0
    for start, end in _spans(query, text):
        pieces += [(text[done:start], False), (text[start:end], True)]
        done = end
    return [piece for piece in (*pieces, (text[done:], False)) if piece[0]]


def snippet(query: Query, text: str) -> str:
    """Return the part of a long text around the longest run of sought words."""
    text = " ".join(text.split())
    if len(text) <= SNIPPET:
        return text
    at, _ = max(_spans(query, text), key=lambda span: span[1] - span[0], default=(0, 0))
    start = (text.find(" ", at - LEAD, at) + 1 or at) if at > LEAD else 0
    rest = text[start:]
    cut = rest if len(rest) <= SNIPPET else rest[:SNIPPET].rsplit(" ", 1)[0] + " …"
    return f"… {cut}" if start else cut


def _spans(query: Query, text: str) -> list[tuple[int, int]]:
    spans: list[tuple[int, int]] = []
    running = False
    for word in _WORD.finditer(text):
        sought = _folded(word[0]) in query.words
        if sought:
            spans.append((spans.pop()[0] if running else word.start(), word.end()))
        running = sought
    return spans


def _words(text: str) -> list[str]:
    return [_folded(word) for word in _WORD.findall(text)]


def _accented(words: list[str]) -> list[str]:
    return sorted({_spelt(word) for word in set(words) if not word.isascii()})


@lru_cache(maxsize=16_384)  # Vietnamese has some 7,000 syllables
def _folded(word: str) -> str:
    return fold(_spelt(word)).replace(".", "").lstrip("0") or "0"


@lru_cache(maxsize=16_384)
def _spelt(word: str) -> str:
    """Return a word with its tone last: `hoà` is `hòa`. Old keyboards type Icelandic Ð for Đ."""
    letters = unicodedata.normalize("NFD", word.lower().replace("ð", "đ"))[:LONGEST_WORD]
    return "".join(sorted(letters, key=lambda letter: letter in TONES))
