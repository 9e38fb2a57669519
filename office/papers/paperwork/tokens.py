"""Cuts a line into words and figures, so that two spellings of the same thing are equal."""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from hub.auth.vietnamese_words import FAMILY_NAMES
from office.kit.tabular.words import canonical_words, normalize_text

NUMBERING = re.compile(r"(?:[-–+•]\s*|(?:\d{1,2}(?:\.\d{1,2})*[.)]|[IVX]+[.)]|[a-zđ]\))\s+)")
_TOKEN = re.compile(
    r"""
      (?P<date>(?:ngày\s+)?(?P<day>\d\d?)(?:\s+tháng\s+|[/.-])(?P<month>\d\d?)
               (?:\s+năm\s+|[/.-])(?P<year>\d{4})\b)
    | (?P<time>(?P<hour>\d\d?)(?::(?=\d\d)|\s*giờ|h)(?:\s*(?P<minute>\d\d)(?:\s*phút)?)?\b)
    | (?P<number>\d+(?:[.,/]\d+)*)
    | (?P<ubnd>(?:ủy|uỷ)\s+ban\s+nhân\s+dân)
    | (?P<hđnd>hội\s+đồng\s+nhân\s+dân)
    | (?P<word>\w+)
    | (?P<sign>[%|\n]|(?<!\[)…+|\.{6,})
    """,
    re.VERBOSE | re.IGNORECASE,
)
BLANK = "…"
_LEADING_ZEROS = re.compile(r"(?<![\d.,])0+(?=\d)")
_BODY_WORDS = frozenset(canonical_words("sở ban phòng cục ubnd hđnd").split())
_HONORIFICS = frozenset(canonical_words("ông bà chí").split())
NEGATIONS = frozenset(canonical_words("không chưa chẳng trừ miễn vắng hủy hoãn ngừng cấm").split())


class Token(NamedTuple):
    key: str  # dates are ISO, and hours `08:00`
    kind: str  # date, time, number, name, word or sign; a name has a capital inside a sentence
    start: int
    end: int

    @property
    def is_specific(self) -> bool:
        """Whether it is a figure, a name or a negation, and so no mere matter of wording."""
        return self.kind not in ("word", "sign") or self.key in NEGATIONS


def tokenize(line: str) -> list[Token]:
    """Return a line's words and figures, without its numbering and punctuation."""
    numbering = NUMBERING.match(line)
    tokens: list[Token] = []
    for match in _TOKEN.finditer(line, numbering.end() if numbering else 0):
        opens_sentence = not tokens or "." in line[tokens[-1].end : match.start()]
        tokens.append(Token(*_key_and_kind(match, opens_sentence), *match.span()))
    return tokens


def _key_and_kind(match: re.Match[str], opens_sentence: bool) -> tuple[str, str]:
    """Return the normal form and the kind of a token that `_TOKEN` has matched."""
    if match["date"]:
        return f"{match['year']}-{match['month']:0>2}-{match['day']:0>2}", "date"
    if match["time"]:
        return f"{match['hour']:0>2}:{match['minute'] or '00'}", "time"
    if match["number"]:
        return _LEADING_ZEROS.sub("", match[0]), "number"
    if match["sign"]:
        return BLANK if match[0][0] in "…." else match[0], "sign"
    if not match["word"]:
        return str(match.lastgroup), "name"
    key = canonical_words(match[0]) or match[0]
    is_name = match[0][0].isupper() and (not opens_sentence or key in _BODY_WORDS)
    return key, "name" if is_name else "word"


def keys_of(line: str) -> list[str]:
    return [token.key for token in tokenize(line)]


def find_run(keys: Sequence[str], run: Sequence[str], start: int = 0) -> int | None:
    """Return the first index from `start` at which `run` occurs in `keys`, or None."""
    places = range(start, len(keys) - len(run) + 1) if run else ()
    return next(
        (at for at in places if keys[at] == run[0] and keys[at : at + len(run)] == run), None
    )


def people_in(text: str, *, addressed: bool = False) -> set[str]:
    """Return the names of people: capitalised words after "ông", "bà" or "đồng chí".

    Unless they must be `addressed` so, three such words that begin with a family name count too.
    A place or a street may then be among them.
    """
    phrases = re.findall(r"\w+(?:[^\S\n]+\w+)*", text)
    return {name for phrase in phrases for name in _names_in(phrase.split(), addressed)}


def _names_in(words: list[str], addressed: bool) -> Iterator[str]:
    at = 0
    while at < len(words):
        name = list(takewhile(str.istitle, words[at:]))
        has_title = at > 0 and canonical_words(words[at - 1]) in _HONORIFICS
        has_family = not addressed and normalize_text(words[at]) in FAMILY_NAMES
        is_name = len(name) >= 2 if has_title else has_family and len(name) >= 3
        if is_name:
            yield canonical_words(" ".join(name))
        at += len(name) if is_name else 1
