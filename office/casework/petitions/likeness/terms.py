"""Extracts a petition's weighted terms, with or without diacritics and in any of their synonyms.

Synonyms share a key. A hamlet's key starts with "#", and a mention of a commune has one that starts
with "@". Marks are diacritics, and a `bare` word has none.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from functools import lru_cache
from importlib.resources import files
from itertools import pairwise

import msgspec

from office.kit.tabular.words import normalize_text, parse_numeral

READ = 1500  # letters of a text; what it is about is said by then
LIGHT, USUAL, NAME, THING = 0.4, 1.0, 1.5, 2.5
_TOKEN = re.compile(r"[^\W_]+|[,.;:()]")
_HAMLETS = {"thôn", "xóm", "bản", "ấp", "buôn", "tổ", "phố", "khóm"}
_SURE_HAMLETS = {"thon", "xom"}  # without marks, `ban` and `to` are too many other words
_ROAD = re.compile(r"\b(?:tinh lo|duong tinh|quoc lo|ql|dt|tl) ?(\d+[a-z]?)\b")
_COMPLAINTS = {"bo sung", "hu hong"}  # `thon thieu nuoc` names no hamlet
_COMMUNES = {"xa", "phuong"}
_OWN_COMMUNE = "@own"


class _Lexicon(msgspec.Struct):
    """The contents of `lexicon.json`. Each text lists synonyms between commas."""

    empty: str
    light: list[str]
    things: list[str]
    sited: str  # things of which each commune has its own
    same: list[str]


class Word(msgspec.Struct, frozen=True):
    said: str
    bare: str
    start: int
    end: int


class Term(msgspec.Struct, frozen=True):
    key: str
    weight: float
    start: int
    end: int


class Wording(msgspec.Struct, frozen=True):
    text: str
    terms: tuple[Term, ...]
    weights: dict[str, float]
    total: float
    hamlets: dict[str, str]  # as compared, and as said
    named: dict[str, set[str]]  # which road, dam or school it is
    local: bool  # it speaks of its own commune, or of something that lies in it
    places: tuple[tuple[int, int], ...]  # where it names its commune or a hamlet
    plain: str  # its words without marks, each between spaces

    def said(self, keys: Iterable[str]) -> list[str]:
        """Return the phrases in which the text has these terms.

        Neighbouring terms form one phrase, and a phrase that is part of a longer one is left out.
        """
        results = list(dict.fromkeys(part for part, marked in self.marked(keys) if marked))
        padded = {part: f" {part.lower()} " for part in results}
        within = {
            element
            for element in padded.values()
            for value in padded.values()
            if element != value and element in value
        }
        return [part for part in results if padded[part] not in within]

    def marked(self, keys: Iterable[str]) -> list[tuple[str, bool]]:
        """Cut the whole text into fragments, and say which are among these terms."""
        wanted, cuts = set(keys), [0]
        for term in (entry for entry in self.terms if entry.key in wanted):
            if len(cuts) > 1 and self.text[cuts[-1] : term.start].isspace():
                cuts[-1] = term.end
            else:
                cuts += [term.start, term.end]
        ends = [*cuts[1:], len(self.text)]
        return [(self.text[cuts[n] : end], n % 2 == 1) for n, end in enumerate(ends)]


def _meanings(lexicon: _Lexicon) -> dict[str, tuple[str, float]]:
    """Map each synonym, with and without diacritics, to its term's key and weight."""
    result: dict[str, tuple[str, float]] = {}
    # Where two words are one without their marks, the later list wins.
    lists = (
        (LIGHT, lexicon.light),
        (USUAL, lexicon.same),
        (THING, lexicon.things),
        (0, [lexicon.empty]),
    )
    for weight, lines in lists:
        for ways in (line.split(", ") for line in lines):
            meaning = (normalize_text(ways[0]), weight)
            result |= {way: meaning for text in ways for way in (text, normalize_text(text))}
    return result


_LEXICON = msgspec.json.decode(
    (files(__name__.rpartition(".")[0]) / "lexicon.json").read_bytes(), type=_Lexicon
)
_MEANINGS = _meanings(_LEXICON)
_SITED = {normalize_text(thing) for thing in _LEXICON.sited.split(", ")}
_OPENERS = {way.split()[0] for way in _MEANINGS if " " in way}
_LONGEST = max(len(way.split()) for way in _MEANINGS)
_bare = lru_cache(maxsize=8192)(normalize_text)


@lru_cache(maxsize=2048)
def analyze_text(text: str, commune_names: tuple[str, ...] = ()) -> Wording:
    """Extract a text's terms, hamlets and names.

    `commune_names` are its commune's names without diacritics. They get no weight, since all
    petitions from there share them.
    """
    text = unicodedata.normalize("NFC", text)
    words = [
        Word(match[0], _bare(match[0]), *match.span()) for match in _TOKEN.finditer(text[:READ])
    ]
    terms, hamlets, places, local = [], {}, [], False
    for term in _terms(words, commune_names, marks=not text.isascii()):
        local = local or term.key[0] in "@#" or (term.weight == THING and term.key in _SITED)
        if term.key[0] == "#":
            hamlets[term.key] = text[term.start : term.end]
        if term.key[0] == "#" or term.key == _OWN_COMMUNE:
            places.append((term.start, term.end))
        if term.weight:
            terms.append(term)
    weights = {term.key: term.weight for term in terms}
    named = _extract_names(text, terms, words)
    total = sum(weights.values())
    plain = f" {' '.join(word.bare for word in words)} "
    return Wording(text, tuple(terms), weights, total, hamlets, named, local, tuple(places), plain)


def _extract_names(text: str, terms: list[Term], words: list[Word]) -> dict[str, set[str]]:
    """Return the proper names by the noun before them. Road numbers are under "#"."""
    result: dict[str, set[str]] = {}
    for number in _ROAD.findall(" ".join(word.bare for word in words)):
        result.setdefault("#", set()).add(number)
    for noun, name in pairwise(terms):
        adjacent = text[noun.end : name.start].isspace()
        if (
            adjacent
            and noun.weight in (USUAL, THING)
            and name.weight == NAME
            and name.key[0] != "#"
        ):
            result.setdefault(noun.key, set()).add(name.key)
    return result


def _terms(words: list[Word], commune_names: tuple[str, ...], *, marks: bool) -> Iterator[Term]:
    """Yield a text's terms from left to right: its commune, hamlets, phrases and single words."""
    at, capitals = 0, any(word.said.istitle() for word in words[1:])
    while at < len(words):
        ahead = words[at : at + _LONGEST]
        opens = at == 0 or words[at - 1].said in ".:"
        key, weight, length = (
            _commune(ahead, commune_names)
            or _hamlet(ahead, capitals=capitals)
            or _phrase(ahead)
            or _single(ahead[0], marks=marks, opens=opens)
        )
        yield Term(key, weight, ahead[0].start, ahead[length - 1].end)
        at += length


Found = tuple[str, float, int]  # a term's key, its weight and its number of words


def _commune(ahead: list[Word], commune_names: tuple[str, ...]) -> Found | None:
    """Match a name of the text's own commune at the start of these words."""
    for name in commune_names:
        if name.startswith(ahead[0].bare or "?"):
            length = name.count(" ") + 1
            if " ".join(word.bare for word in ahead[:length]) == name:
                return _OWN_COMMUNE, 0, length
    return None


def _hamlet(ahead: list[Word], *, capitals: bool) -> Found | None:
    """Match a hamlet at the start of these words: `thôn 3`, `tổ số 7`, `bản Nà Cà`.

    In a text without capitals, the name is the two words after `thôn`.
    """
    first, sure = ahead[0], ahead[0].bare in _SURE_HAMLETS
    if not sure and first.said.lower() not in _HAMLETS and first.bare not in {"to", "pho", "ban"}:
        return None
    skipped = 2 if len(ahead) > 2 and ahead[1].bare == "so" else 1
    rest = ahead[skipped : skipped + 3]
    if rest and rest[0].bare[:1].isdigit():
        return f"#{rest[0].bare.lstrip('0')}", NAME, skipped + 1
    if not sure and first.said.lower() not in _HAMLETS:
        return None
    name = _name(rest, capitals=capitals or not sure)
    if name:
        return "#" + " ".join(name), NAME, skipped + len(name)
    number = rest and rest[0].said in {"một", "hai", "ba", "bốn"} and parse_numeral(rest[0].said)
    return (f"#{number}", NAME, skipped + 1) if number else None


def _name(words: list[Word], *, capitals: bool) -> list[str]:
    """Return the leading words that form a hamlet's name, without diacritics."""
    name: list[str] = []
    for word in words if capitals else words[:2]:
        key, weight = _MEANINGS.get(word.said.lower(), ("", USUAL))
        common = not name and (not weight or key in _COMPLAINTS)
        if not word.bare or (not word.said.istitle() if capitals else common):
            break
        name.append(word.bare)
    return name if capitals or len(name) == 2 else []


def _phrase(ahead: list[Word]) -> Found | None:
    """Match the longest phrase of the lexicon at the start of these words."""
    if ahead[0].bare in _OPENERS:
        for length in range(len(ahead), 1, -1):
            if result := _MEANINGS.get(" ".join(word.bare for word in ahead[:length])):
                return *result, length
    return None


def _single(word: Word, *, marks: bool, opens: bool) -> Found:
    """Weigh one word. A capital marks a name, unless the word `opens` a sentence."""
    if word.bare in _COMMUNES and (not marks or word.said.lower() in {"xã", "phường"}):
        return "@", 0, 1
    if not word.bare:
        return word.said, 0, 1
    if word.said.istitle() and not opens:
        return word.bare, NAME, 1
    return *_MEANINGS.get(word.said.lower(), (word.bare, USUAL)), 1
