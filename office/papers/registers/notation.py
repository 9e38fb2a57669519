"""Tidies and compares papers' numbers and notations, however people type them."""

import re
import unicodedata
from collections.abc import Iterable

from office.kit.tabular.cells import tidy
from office.kit.tabular.words import normalize_text

_NUMBERED = re.compile(r"(?:số\s*:?\s*)?([0-9]{1,5})([a-zđ]?)\s*([/-].+)", re.IGNORECASE)
_PARTS = re.compile(r"[^0-9]*0*([0-9]+(?:[a-z]\b)?) ?([0-9]{4} )?(?:cv )?(.*)")
# Without the stroke these are two other types of paper, DA and HD.
_STROKED_TYPE = re.compile(r"[0-9]\W*(đa|hđ)\b")
# What people add when they cite a paper: its place, term, day or author.
_CITATION = re.compile(r" (?:tinh|thanh pho|(?<=hdnd )tp|xa|phuong|dac khu|khoa|ngay|cua)\b.*")

NumberKey = tuple[str, str]  # the number, and the counter that it comes from


def tidy_notation(raw_value: str) -> str:
    """Return `05/BC-UBND` for `Số: 5 / BC – UBND`; anything else stays as it was typed."""
    line = tidy(raw_value).replace("–", "-").replace("Ð", "Đ")
    if match := _NUMBERED.fullmatch(line):
        return f"{int(match[1]):02}{match[2]}" + re.sub(r"\s*([/-])\s*", r"\1", match[3])
    return line


def number_key(notation: str, body_codes: Iterable[str]) -> NumberKey:
    """Return the same key for all spellings of a number, such as `4/tb-hdnd` and `04/TB-HĐND`.

    A body's letters share one counter whoever drafts them: `488/HĐND-VP` is `488/HĐND-ĐT`.
    """
    line = unicodedata.normalize("NFKC", tidy_notation(notation)).lower().replace("ð", "đ")
    words = normalize_text(line)
    match = _PARTS.fullmatch(words)
    if match is None:
        return "", words
    number, year, signs = match.groups()
    for code in sorted(map(normalize_text, body_codes), key=len, reverse=True):
        if f"{signs} ".startswith(f"{code} "):
            return number, code.replace(" ", "")
    signs = _CITATION.sub("", signs)
    if stroked := _STROKED_TYPE.search(line):
        signs = stroked[1] + signs[2:]
    if year and signs.startswith("nq"):  # normative resolutions have their own counter
        signs = year + signs
    return number, signs.replace(" ", "")
