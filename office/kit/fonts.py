"""Fonts for printed papers: the Noto used on screen, and a fallback for symbols.

The fonts are bundled at build time, so output does not depend on what is installed.
"""

import re
import unicodedata
from functools import cache
from pathlib import Path

BUNDLE = Path(__file__).parents[1] / "static/bundle"
SYMBOL_FONT = "signs"
_BREAKS = re.compile("\r\n|[\r\v\f\x85\u2028\u2029]")
# Invisible characters in pasted text: soft hyphens, joiners and variation selectors.
_INVISIBLE = re.compile("[\xad\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufe00-\ufe0f\ufeff]")
_ILLEGAL = re.compile(r"[\x00-\x08\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


def font_path(family: str, weight: int) -> Path:
    return BUNDLE / f"{family}-{weight}.ttf"


@cache
def supported_characters(family: str) -> frozenset[str]:
    from fontTools.ttLib import TTFont  # type: ignore[import-untyped]

    with TTFont(font_path(family, 400), lazy=True) as font:
        return frozenset(map(chr, font.getBestCmap())) | {"\n"}


def clean_for_print(text: str) -> str:
    """Normalize text to NFC, drop invisible characters, and escape those that files cannot hold."""
    visible = _INVISIBLE.sub("", _BREAKS.sub("\n", text)).replace("\t", " ")
    return _ILLEGAL.sub(lambda match: _code_point(match[0]), unicodedata.normalize("NFC", visible))


def printable(text: str, family: str) -> str:
    """Replace characters that no font covers with their code points, so that none is lost."""
    supported = supported_characters(family)
    return "".join(
        character
        if character in supported or character in supported_characters(SYMBOL_FONT)
        else _code_point(character)
        for character in clean_for_print(text)
    )


def _code_point(character: str) -> str:
    return f"[U+{ord(character):04X}]"
