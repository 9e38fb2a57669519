"""Reads the number of a legal act, however it is typed, for every field, text and search.

In `05/2021/NQ-HĐND`, 05 is the serial, 2021 the year and NQ-HĐND the code, which names the kind of
act and the body that issued it.
"""

import re
import unicodedata
from collections.abc import Iterator
from typing import NamedTuple

_START = (
    r"(?=\d)(?:(?<![\w/])(?<!/ )|(?<=(?i:s[ốo]|nq|q[đd]|n[đd])))"
    r"(?i:(?<![đd]i[ềe]u )(?<!kho[ảa]n )(?<!năm ))"  # "Điều 2 NQ-HĐND"
)
_DASH = "-–—\u2011_"
_YEAR = r"(?:19|20)\d\d"
_TYPE = r"NQ(?:LT)?|Q[ĐÐD]|N[ĐÐD]|TT(?:LT)?|CT|PL"
_ISSUER = r"(?:TT)?H[ĐÐD]ND|UBTVQH|UBND|UB|QH|CP|TTG|TW"
_MORE = r"\d{0,2}(?:[-&][A-ZĐ]{2,12}\d{0,2}){0,5}(?!\w)"
# A code in capitals may be any body's. In small letters, only its form tells it from a word.
_CAPITAL_CODE = rf"(?:(?:{_TYPE}) ?[{_DASH}/.] ?)?[A-ZĐÐ]{{2,12}}[gr]?"
_USUAL_CODE = rf"(?i:(?:{_TYPE}) ?[{_DASH}/.]? ?(?:{_ISSUER})|(?:UBTV)?QH ?(?=\d\d))"
_SMALL_CODE = rf"(?i:[a-zđ]{{2,5}}(?:[{_DASH}][a-zđ]{{2,12}}){{1,3}}|{_TYPE})"
NUMBER = (
    rf"{_START}\d{{1,5}}[a-zđA-Z]?(?:(?: ?[{_DASH}/.] ?| ){_YEAR})?"
    rf"(?: ?[{_DASH}/.]? ?{_USUAL_CODE}"
    rf"|(?: ?/ ?|[ -]?(?=NQ|QĐ)(?!.. ?(?:số )?\d)){_CAPITAL_CODE}|/{_SMALL_CODE}){_MORE}"
)
_KIND = r"(?i:ngh[iị] ?(?:quy[eế]t|[đd][iị]nh)|quy[eế]t ?[đd][iị]nh|th[oô]ng t[uư]|nq|q[đd]|n[đd])"
# `5/2021` needs no code, unless it is a month. `5-2021` must be alone or be called a number.
_TYPED = re.compile(
    rf"(?P<whole>{NUMBER})"
    rf"|(?P<short>{_START}(?<!(?i:th[aá]ng) )\d{{1,5}}[a-zđ]? ?/ ?{_YEAR}(?! ?/ ?\w|\w))"
    rf"|(?:^|\b(?:{_KIND}|[Ss][ốo]) ?)(?P<dashed>\d{{1,5}} ?[{_DASH}.] ?{_YEAR})(?![\w/-])"
)
_JOINED = re.compile(rf"\b({_KIND}|(?i:s[ốo]))[-./:#]*(?=\d)")
_PARTS = re.compile(
    rf"\D*(?<!/)(?<!/ )(?P<serial>\d{{1,5}})(?P<letter>[A-ZĐ](?= ?[/-]| {_YEAR}))?"
    rf"(?:(?: ?[/.-] ?| )(?P<year>{_YEAR}))?(?P<separator>[ /.-]*)(?P<code>[A-ZĐ][\w&./ -]+)?"
)
_TYPE_AND_ISSUER = re.compile(r"^(NQ|Q[ĐD]|N[ĐD])[/.-]*(?=H[ĐD]|UB|CP|TTG)")
_LOOKALIKES = str.maketrans(f"Ð{_DASH}", "Đ-----")
_CODES = {"HDND": "HĐND", "TTHDND": "TTHĐND", "QD": "QĐ", "ND": "NĐ", "TTG": "TTg", "TTR": "TTr"}


class ActNumber(NamedTuple):
    """The parts of `05/2021/NQ-HĐND`. Year and code are empty if they were not typed."""

    serial: str
    year: str
    code: str
    separator: str = "/"  # the Party writes 18-NQ/TW

    def __str__(self) -> str:
        return self.separator.join(filter(None, (self.serial, self.year, self.code)))

    def fits(self, other: ActNumber) -> bool:
        """Return whether another number agrees with every part that this one has."""
        return (
            self.serial == other.serial
            and self.year in ("", other.year)
            and other.code.startswith(self.code)
        )


def read_number(raw: str) -> ActNumber | None:
    """Parse a text that is one act number, with any words before it: `số 7/2017/nq - hdnd`.

    Return None if it is no such number.
    """
    text = " ".join(unicodedata.normalize("NFC", raw).upper().translate(_LOOKALIKES).split())
    if not (match := _PARTS.fullmatch(text.rstrip("./-,; "))):
        return None
    serial = f"{int(match['serial']):02}{(match['letter'] or '').lower()}"
    code = _TYPE_AND_ISSUER.sub(r"\1-", (match["code"] or "").replace(" ", ""))
    code = re.sub(r"[A-ZĐ]+", lambda word: _CODES.get(word[0], word[0]), code)
    if match["separator"].strip() == "-" and "/" in code and not match["year"]:
        return ActNumber(serial, "", code, "-")
    return ActNumber(serial, match["year"] or "", code)


def normalize_number(raw: str) -> str:
    """Return a number in its standard form, `05/2021/NQ-HĐND`, or "" if it has no code."""
    number = read_number(raw)
    return str(number) if number and number.code else ""


def find_numbers(query: str) -> Iterator[tuple[slice, ActNumber]]:
    """Yield the position and the parts of each act number in a query, which must be in NFC.

    Incomplete numbers such as `5/2021` are found too.
    """
    for match in _TYPED.finditer(query):
        span = slice(*match.span(match.lastgroup or 0))
        if number := read_number(query[span]):
            yield span, number


def spell_numbers(query: str) -> str:
    """Return a query with its act numbers in their standard form.

    A number that is joined to the word before it gets a space.
    """
    query = _JOINED.sub(r"\1 ", unicodedata.normalize("NFC", query))
    for span, number in reversed(list(find_numbers(query))):
        query = f"{query[: span.start]}{number}{query[span.stop :]}"
    return query
