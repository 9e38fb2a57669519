"""People's names: listed by given name as in Viet Nam, and found without diacritics."""

import re
import unicodedata
from functools import lru_cache

# The alphabet's own order; a letter's hat or horn makes another letter, a tone does not.
_ALPHABET = "aăâbcdđeêfghijklmnoôơpqrstuưvwxyz"
_RANK = {letter: rank for rank, letter in enumerate(_ALPHABET, 1)}
TONES = {mark: rank for rank, mark in enumerate("\u0300\u0309\u0303\u0301\u0323", 1)}
_TAIL = len(_ALPHABET) + 1
# Ê Đê and M'Nông names: Y or H', the given name, and the clan last.
_CLAN_LAST = re.compile(r"(?:Y |H |H['\u2019] ?)(\S+)")
# No normal form takes a stroke off; tablets type a curly apostrophe, lists have either.
_PLAIN = str.maketrans("đƀ'\u2019", "db  ")

Letter = tuple[int, str]
Key = tuple[tuple[Letter, ...], tuple[int, ...], str]


def given(name: str) -> str:
    """Return the given name: `Hà` of `Nguyễn Minh Kim Hà`, `Ƀhĭ` of `Y Ƀhĭ Êban`."""
    words = name.partition(" (")[0].split()  # what tells namesakes apart is no part of it
    if first := _CLAN_LAST.match(" ".join(words)):
        return first[1]
    return words[-1] if words else ""


@lru_cache(maxsize=4096)  # the same names are listed at every change of people
def sort_key(name: str) -> tuple[Key, Key]:
    """Return what a list of people is sorted by: the given name, then the name from the front."""
    return _key(given(name)), _key(" ".join(name.split()))


def _key(text: str) -> Key:
    """Letters decide first, then tones, then capitals, each from the front."""
    letters: list[Letter] = []
    tones: list[int] = []
    for character in unicodedata.normalize("NFC", text).lower():
        letter, tone = _apart(character)
        letters.append(_rank(letter))
        tones.append(tone)
    return tuple(letters), tuple(tones), text.swapcase()


def _apart(character: str) -> tuple[str, int]:
    """Return a letter without its tone, and the tone."""
    parts = unicodedata.normalize("NFD", character)
    tone = next((TONES[mark] for mark in parts if mark in TONES), 0)
    rest = "".join(mark for mark in parts if mark not in TONES)
    return unicodedata.normalize("NFC", rest), tone


def _rank(letter: str) -> Letter:
    if letter in _RANK:
        return _RANK[letter], ""
    if letter == " ":
        return 0, ""
    # A foreign letter (`č`, `ŏ`) stands right after the one it is made of.
    base = fold(letter)[:1]
    return _RANK.get(base, _TAIL if letter.isalpha() else 0), letter


def fold(text: str) -> str:
    """Return lower case without marks and strokes; an apostrophe parts words."""
    parts = unicodedata.normalize("NFD", text)
    bare = "".join(part for part in parts if not unicodedata.category(part).startswith("M"))
    return bare.lower().translate(_PLAIN)


def found(raw_value: str, text: str) -> bool:
    """Whether each typed word begins a different word of the text, in any order, marks aside."""
    free = fold(text).split()
    # The longest first, so that "h ha" does not spend "ha" on "h".
    for word in sorted(fold(raw_value).split(), key=len, reverse=True):
        hit = next((candidate for candidate in free if candidate.startswith(word)), None)
        if hit is None:
            return False
        free.remove(hit)
    return True
