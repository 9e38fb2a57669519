"""Cuts a line into words and figures, so that two spellings of the same thing are equal."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from hub.auth.vietnamese_words import FAMILY_NAMES
from office.kit.tables.words import canonical_words, normalize_text

if TYPE_CHECKING:
    from collections.abc import Sequence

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
    | (?P<sign>[%|\n])
    """,
    re.VERBOSE | re.IGNORECASE,
)
_LEADING_ZEROS = re.compile(r"(?<![\d.,])0+(?=\d)")
_BODY_WORDS = frozenset(canonical_words("sở ban phòng cục ubnd hđnd").split())
_HONORIFICS = frozenset(canonical_words("ông bà chí").split())
NEGATIONS = frozenset(canonical_words("không chưa chẳng trừ").split())


class Token(NamedTuple):
    """A word or a figure, and where it stands in its line."""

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
    if match["date"]:
        return f"{match['year']}-{match['month']:0>2}-{match['day']:0>2}", "date"
    if match["time"]:
        return f"{match['hour']:0>2}:{match['minute'] or '00'}", "time"
    if match["number"]:
        return _LEADING_ZEROS.sub("", match[0]), "number"
    if match["sign"]:
        return match[0], "sign"
    if not match["word"]:
        return str(match.lastgroup), "name"
    key = canonical_words(match[0]) or match[0]
    is_name = match[0][0].isupper() and (not opens_sentence or key in _BODY_WORDS)
    return key, "name" if is_name else "word"


def keys_of(line: str) -> list[str]:
    return [token.key for token in tokenize(line)]


def find_run(keys: Sequence[str], run: Sequence[str], start: int = 0) -> int | None:
    """Return where the keys of `run` first stand together in `keys`."""
    places = range(start, len(keys) - len(run) + 1) if run else ()
    return next(
        (at for at in places if keys[at] == run[0] and keys[at : at + len(run)] == run), None
    )


def people_in(text: str, *, addressed: bool = False) -> set[str]:
    """Return the names of people: capitalised words after "ông", "bà" or "đồng chí".

    Unless they must be `addressed` so, three such words that begin with a family name count too.
    A place or a street may then be among them.
    """
    people = set()
    for match in re.finditer(r"\w+(?:[^\S\n]+\w+)*", text):
        name: list[str] = []
        before, is_addressed = "", False
        for word in (*match[0].split(), ""):
            key = canonical_words(word)
            if not name:
                is_addressed = before in _HONORIFICS
            begins = is_addressed or (not addressed and normalize_text(word) in FAMILY_NAMES)
            if word.istitle() and (name or (begins and key not in _HONORIFICS)):
                name.append(key)
            else:
                if len(name) >= (2 if is_addressed else 3):
                    people.add(" ".join(name))
                name = []
            before = key
    return people
