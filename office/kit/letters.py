"""The letters papers are printed in: the same Noto as on the screens, and signs that it lacks.

The build brings them, so a paper is the same whatever is installed on the machine.
"""

from __future__ import annotations

import re
import unicodedata
from functools import cache
from pathlib import Path

from fontTools.ttLib import TTFont  # type: ignore[import-untyped]

BUNDLE = Path(__file__).parents[1] / "static/bundle"
SIGNS = "signs"
_BREAKS = re.compile("\r\n|[\r\v\f\x85\u2028\u2029]")
# What comes along unseen when a text is pasted: soft hyphens, joiners, selectors of a variant.
_UNSEEN = re.compile("[\xad\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufe00-\ufe0f\ufeff]")
_NO_TEXT = re.compile(r"[\x00-\x08\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


def letters(family: str, weight: int) -> Path:
    """Return the file of one family (`sans`, `serif`, `signs`) and weight (400, 700)."""
    return BUNDLE / f"{family}-{weight}.ttf"


@cache
def known(family: str) -> frozenset[str]:
    """Return every character that a family can write."""
    with TTFont(letters(family, 400), lazy=True) as font:
        return frozenset(map(chr, font.getBestCmap())) | {"\n"}


def tidied(text: str) -> str:
    """Return a text as every paper takes it: letters composed, and nothing that no file holds."""
    seen = _UNSEEN.sub("", _BREAKS.sub("\n", text)).replace("\t", " ")
    return _NO_TEXT.sub(lambda found: _by_number(found[0]), unicodedata.normalize("NFC", seen))


def printable(text: str, family: str) -> str:
    """Return a text in which whatever no font has is named by its number, never left out."""
    own = known(family)
    return "".join(
        one if one in own or one in known(SIGNS) else _by_number(one) for one in tidied(text)
    )


def _by_number(character: str) -> str:
    return f"[U+{ord(character):04X}]"
