"""Gives text from TCVN3 the capitals with tones that only its fonts could draw."""

from __future__ import annotations

import re

from office.kit.old_fonts.evidence import WORD

# The small letters of which TCVN3 has a capital.
_TYPED_SMALL = re.compile("[a-zăâđêôơư]")


def restore_capitals(text: str) -> str:
    """Make "NGUYỄN VŨ" of "NGUYễN Vũ", and "Lê Ngọc Ánh" of "Lê Ngọc ánh"."""
    words = WORD.findall(text)
    if not _TYPED_SMALL.search(text) and any(map(_is_in_capitals, words)):
        return text.upper()
    is_name = len(words) > 2 and all(word.istitle() for word in words[:-1])

    def restored(found: re.Match[str]) -> str:
        word = found[0]
        if _is_in_capitals(word):
            return word.upper()
        return word.capitalize() if is_name and not _TYPED_SMALL.match(word) else word

    return WORD.sub(restored, text)


def _is_in_capitals(word: str) -> bool:
    return not _TYPED_SMALL.search(word) and any(map(str.isupper, word[1:]))
