"""Finds what points at one house: its number, its plot of land or its coordinates."""

import re
from collections.abc import Iterator

from office.text.privacy.strangers import DOOR, HOUSE

_STREET = r"(?:đường|duong|ph[ốo]|ng[õo]|ng[áa]ch|h[ẻe]m|ki[ệe]t)\b"
_HAMLET = r"(?:x[óo]m|th[ôo]n|[ấa]p|khu ph[ốo])\b"
_AT = r"(?:ở|o|t[ạa]i|tr[úu]|ng[ụu]|nh[àa]|tr[ưu][ớo]c|g[ầa]n|c[ạa]nh)"
_PATTERNS = (
    HOUSE,
    re.compile(rf"(?i)\b{_AT}:? (?:s[ốo] )?{DOOR}(?=,? {_STREET})"),
    re.compile(
        rf"(?i)\b(?:[đd][ịi]a ch[ỉi]|tr[úu] t[ạa]i|th[ưu][ờo]ng tr[úu]):? (?:s[ốo] )?{DOOR}"
    ),
    re.compile(
        r"(?i)\b(?:c[ăa]n h[ộo] (?:s[ốo] )?[a-z]{0,2}|th[ửu]a (?:[đd][ấa]t )?s[ốo] )\d[\w-]*"
    ),
    re.compile(rf"(?i)\b(?:ở|o|nh[àa]) (?:s[ốo] )?{DOOR}(?= (?:nguy[ễe]n|tr[ầa]n|l[êe]|ph[ạa]m) )"),
    re.compile(r"\b\d{1,2}[.,]\d{3,}[,; ]+1[01]\d[.,]\d{3,}"),
    re.compile(r"(?i)\b(?:maps\.app\.goo\.gl|goo\.gl/maps|google\.com/maps)\S+"),
)
# `12 Lê Lợi`: only the capitals tell a street from `12 hộ dân`.
_BEFORE_STREET = re.compile(
    rf"(?im)(?:^|(?<=[:,] )|\b{_AT} )(?:s[ốo] )?{DOOR}(?= (?:{_STREET} )?(\w+ \w+))"
)
# `8 xóm Bàu` after a comma, but neither `có 8 xóm` nor `tổ 8, thôn Bàu`.
_BEFORE_HAMLET = re.compile(rf"(?i)(?:(?<=[:,] )|\b{_AT} )(?:s[ốo] )?{DOOR}(?= {_HAMLET} (\w))")
_LANE = re.compile(rf"(?i),? (?:(?:{_STREET}|{_HAMLET}|đ\.) )?")
_WORD = re.compile(r"(\w+) ?")
MOST_STREET_WORDS = 4


def street_length(text: str) -> int:
    """Return how much of the text after a house number is the name of its street or hamlet."""
    if not (lane := _LANE.match(text)):
        return 0
    at, end = lane.end(), 0
    for _ in range(MOST_STREET_WORDS):
        if not (word := _WORD.match(text, at)) or not word[1][0].isupper():
            break
        at, end = word.end(), word.end(1)
    return end


def address_spans(text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of everything in a text that points at one house."""
    if re.search(r"\d|maps", text):  # whole datasets pass through here
        yield from (match.span() for pattern in _PATTERNS for match in pattern.finditer(text))
        yield from (match.span() for match in _BEFORE_STREET.finditer(text) if match[1].istitle())
        yield from (match.span() for match in _BEFORE_HAMLET.finditer(text) if match[1].isupper())
