"""Match, rank and highlight text. All folding happens here, so that both databases agree.

A text is indexed as its *terms*, one string with a space around each: the folded words in order,
then the title's words prefixed with `§`, then the words that have diacritics, unfolded.
"""

import re
import unicodedata
from functools import lru_cache
from itertools import pairwise

from msgspec import Struct

from hub.meeting.sitting.names import TONES, fold
from office.kit.act_numbers import spell_numbers

MAX_QUERY_LENGTH = 600
MAX_WORD_LENGTH = 64  # PostgreSQL refuses to index a very long one
SNIPPET_LENGTH = 220
LEAD = 60  # characters of context before the first match
TITLE = "§"
GAP = "|"
JOINT = "·"  # not ASCII, so that SQLite keeps a pair in one piece
# `1.284` is one number; `A02` is a letter and a number.
_WORD = re.compile(r"[1-9]\d{0,2}(?:\.\d{3})+(?!\d)|\d+|[^\W\d_]+(?:[\u0300-\u036f]+[^\W\d_]*)*")
_PHRASE = re.compile(r'["“”][^"“”]*["“”]|\S+')

Piece = tuple[str, bool]  # a run of text, and whether it matches the query


class Query(Struct, frozen=True):
    """A parsed query. Words in quotes, or joined as in `112/BC-HĐND`, must be adjacent."""

    words: list[str]
    phrases: list[str]
    accented: list[str]
    text: str = ""  # as typed

    def matches(self, terms: str) -> bool:
        """Return whether the terms contain every phrase, ignoring diacritics."""
        return bool(self.phrases) and all(f" {phrase} " in terms for phrase in self.phrases)

    def rank(self, terms: str) -> tuple[int, ...]:
        """Return a match's rank. Higher is better.

        It compares, in order: the words that match with their diacritics, whether the query is the
        whole title, is in the title, is anywhere as a phrase, and how many of its words the title
        has.
        """
        phrase = f" {' '.join(self.words)} "
        title = terms[: terms.index(GAP)]
        return (
            sum(f" {word} " in terms for word in self.accented),
            phrase == title,
            phrase in title,
            phrase in terms,
            sum(f" {word} " in title for word in self.words),
        )

    def tiers(self) -> list[list[str]]:
        """Return sets of terms from strictest to loosest, so that a limit drops the worst hits."""
        in_title = [TITLE + word for word in self.words]
        exact = [in_title + self.accented, self.words + self.accented] if self.accented else []
        return [*exact, in_title, self.words]


def clean_query(raw_query: str) -> str:
    return " ".join(raw_query.split())[:MAX_QUERY_LENGTH].rstrip()


def is_too_long(raw_query: str) -> bool:
    """Return whether `clean_query` drops words, which the user should be told."""
    return len(" ".join(raw_query.split())) > MAX_QUERY_LENGTH


def parse(raw_query: str) -> Query:
    """Parse a query. Quotes are the only operator."""
    spelt = spell_numbers(raw_query)
    phrases = [" ".join(folded_words(part)) for part in _PHRASE.findall(spelt)]
    return Query(
        folded_words(spelt),
        [phrase for phrase in phrases if phrase],
        _accented(_WORD.findall(raw_query)),
        raw_query,
    )


def terms_of(title: str, text: str) -> str:
    in_title = _WORD.findall(title)
    in_text = _WORD.findall(text)
    title_words = [*map(_fold_word, in_title)]
    extra = [*(TITLE + word for word in title_words), *_accented(in_title + in_text)]
    return " ".join(["", *title_words, GAP, *map(_fold_word, in_text), GAP, *extra, ""])


def terms_with_pairs(title: str, text: str) -> str:
    """Add each pair of neighbouring words to the terms.

    Vietnamese writes syllables apart, and most long texts have most of the common ones. With pairs,
    the index finds `học phí` without reading texts on `học` and `chi phí`.
    """
    terms = terms_of(title, text)
    pairs = {pair for words in terms.split(GAP)[:2] for pair in pairs_of(words.split())}
    return terms + " ".join([*sorted(pairs), ""])


def pairs_of(words: list[str]) -> list[str]:
    return [JOINT.join(pair) for pair in pairwise(words)]


# Pages and list sources repeat their texts in every search.
cached_terms = lru_cache(maxsize=8192)(terms_of)


def highlight(query: Query, text: str) -> list[Piece]:
    """Split a text into matching and other pieces. Adjacent matching words form one piece."""
    pieces: list[Piece] = []
    position = 0
    for start, end in _spans(query, text):
        pieces += [(text[position:start], False), (text[start:end], True)]
        position = end
    return [piece for piece in (*pieces, (text[position:], False)) if piece[0]]


def snippet(query: Query, text: str) -> str:
    """Return an excerpt around the longest run of matching words."""
    text = " ".join(text.split())
    if len(text) <= SNIPPET_LENGTH:
        return text
    match_start, _ = max(_spans(query, text), key=lambda span: span[1] - span[0], default=(0, 0))
    start = 0
    if match_start > LEAD:
        word_start = text.find(" ", match_start - LEAD, match_start) + 1
        start = word_start or match_start
    excerpt = text[start:]
    if len(excerpt) > SNIPPET_LENGTH:
        excerpt = excerpt[:SNIPPET_LENGTH].rsplit(" ", 1)[0] + " …"
    return f"… {excerpt}" if start else excerpt


def _spans(query: Query, text: str) -> list[tuple[int, int]]:
    spans: list[tuple[int, int]] = []
    in_run, words = False, set(query.words)
    for word in _WORD.finditer(text):
        is_match = _fold_word(word[0]) in words
        if is_match:
            spans.append((spans.pop()[0] if in_run else word.start(), word.end()))
        in_run = is_match
    return spans


def folded_words(text: str) -> list[str]:
    """Return a text's words in lower case and without diacritics."""
    return [*map(_fold_word, _WORD.findall(text))]


def _accented(words: list[str]) -> list[str]:
    return sorted({_normalize_spelling(word) for word in set(words) if not word.isascii()})


@lru_cache(maxsize=16_384)  # Vietnamese has some 7,000 syllables
def _fold_word(word: str) -> str:
    """Return a word without case and diacritics, or a number without dots and leading zeros."""
    return fold(_normalize_spelling(word)).replace(".", "").lstrip("0") or "0"


@lru_cache(maxsize=16_384)
def _normalize_spelling(word: str) -> str:
    """Move a word's tone last, so `hoà` equals `hòa`. Old keyboards type Icelandic Ð for Đ."""
    letters = unicodedata.normalize("NFD", word.lower().replace("ð", "đ"))[:MAX_WORD_LENGTH]
    return "".join(sorted(letters, key=lambda letter: letter in TONES))
