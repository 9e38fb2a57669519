"""Matches Vietnamese words regardless of case and spelling variants."""

import re
import unicodedata
from functools import cache, lru_cache
from importlib.resources import files

import msgspec

from hub.meeting.sitting.names import fold


class Common(msgspec.Struct, frozen=True):
    """Word patterns shared by all imports."""

    spellings: dict[str, str]
    yes: tuple[str, ...]
    no: tuple[str, ...]
    total: str
    signature: str
    motto: str
    signer: str
    remark: str
    ditto: str
    example: str
    stale: str
    final: str
    when: str
    honorific: str
    nobody: str
    family: str
    page: str
    trait: str
    post: str


COMMON = msgspec.json.decode(
    (files(__name__.rpartition(".")[0]) / "words.json").read_bytes(), type=Common
)
# A list marker: `1.`, `2.1`, `a)`, `II.` or a dash.
MARKER = re.compile(
    r"\s*(\d{1,2}(?:\.\d)+\.?(?=\s)|(?:\d{1,3}|[IVX]{1,5}|[A-Ea-zđ](?![/.-][^\W\d]))\s?[.)/-](?!\s?\d+[/.-]|\d)"
    r"|[-–+*•])\s*"
)
_WORD = re.compile(r"[^\W_]+")
_SPELT = re.compile(rf"(?:{'|'.join(COMMON.spellings)})\b")
_DATELINE = re.compile(
    r"([^\d,:(]{2,40}),\s*(?:ngày)?[\s\d.…]*(?:tháng|/)[\s\d.…/]*(?:năm.{0,8})?", re.I
)
_NO_PLACE = f"{COMMON.when}|họp|hđnd|hội (đồng|trường)|khai mạc|chương trình"
_NUMERALS = ("một nhất", "hai nhì", "ba", "bốn tư", "năm lăm", "sáu", "bảy", "tám", "chín")
_UNITS = {fold(word): n for n, words in enumerate(_NUMERALS, 1) for word in words.split()}
_ROMAN = {"I": 1, "V": 5, "X": 10, "L": 50}
_MAX_MATCHED_LENGTH = 600  # characters; bounds the cost of matching a huge cell


@lru_cache(maxsize=8192)
def normalize_text(text: str) -> str:
    """Return lower-case letters and digits without accents, with single spaces between words."""
    return " ".join(_WORD.findall(fold(text)))


@lru_cache(maxsize=8192)
def canonical_words(text: str) -> str:
    """Return the words in lower case, with their tone marks in a canonical position."""
    words = " ".join(
        _WORD.findall(unicodedata.normalize("NFC", text[:_MAX_MATCHED_LENGTH]).lower())
    )
    return _SPELT.sub(lambda match: COMMON.spellings[match[0]], words).replace("qúy", "quý")


def search_words(pattern: str, text: str) -> re.Match[str] | None:
    """Search for whole words. Accents count if the text has any: `mời` is not `mới`."""
    words = canonical_words(text)
    return _compiled(pattern, words.isascii()).search(words) if pattern else None


@cache
def _compiled(pattern: str, bare: bool) -> re.Pattern[str]:
    return re.compile(rf"\b(?:{fold(pattern) if bare else pattern})\b")


def first_matching_key(patterns: dict[str, str], text: str) -> str | None:
    """Return the key of the first pattern that matches."""
    return next((key for key, pattern in patterns.items() if search_words(pattern, text)), None)


def unbracketed(text: str) -> str:
    """Return a text without its parts in round brackets."""
    return re.sub(r"\([^()]*\)", " ", text).strip()


def split_marker(text: str) -> tuple[str, str]:
    match = MARKER.match(text)
    return (match[1], text[match.end() :]) if match else ("", text)


def is_dateline(text: str) -> bool:
    """Return whether a text says where and when a paper was signed.

    An example is `Vinh, ngày 02 tháng 7 năm 2025`.
    """
    match = _DATELINE.fullmatch(text)
    return bool(match and not search_words(_NO_PLACE, split_marker(match[1])[1]))


def parse_numeral(text: str) -> int | None:
    """Return the number that a text begins with: `21`, `XXI` or `hai mươi mốt`."""
    words = normalize_text(text).split() or [""]
    if re.fullmatch(r"[0-9]{1,4}", words[0]):
        return int(words[0])
    if re.fullmatch(r"[ivxl]{1,8}", words[0]):
        values = [_ROMAN[sign] for sign in words[0].upper()]
        return sum(-a if a < b else a for a, b in zip(values, [*values[1:], 0], strict=True))
    number = 0
    for word in re.sub(r" nam \d{4}.*", "", " ".join(words)).split():
        if word == "muoi" and number < 10:
            number = 10 * (number or 1)
        elif word in _UNITS and number % 10 == 0:
            number += _UNITS[word]
        else:
            break
    return number or None
