"""Recognise a password that is a common one, or consists of words about the council or its user."""

import re
from collections.abc import Iterable
from functools import cache

from hub.meeting.sitting.names import fold

# `docs/operate/security-level.md` lists them too.
CONTEXT_WORDS = (
    *("nghị trường", "hội đồng nhân dân", "hội đồng", "HĐND", "UBND", "văn phòng", "Việt Nam"),
    *("đại biểu", "chủ tịch", "thư ký", "quản trị", "kỳ họp", "mật khẩu", "admin", "password"),
)
_PADDING = re.compile(r"^[\W\d_]+|[\W\d_]+$")


def is_guessable(password: str, own_words: Iterable[str]) -> bool:
    """Return whether a password is common, also with digits, symbols or known words added."""
    plain = fold(password)
    letters = _letters(password)
    words = sorted(filter(None, map(_letters, (*CONTEXT_WORDS, *own_words))), key=len, reverse=True)
    rest = re.sub("|".join(words), "", letters)
    candidates = {password.lower(), plain, _PADDING.sub("", password.lower()), letters, rest}
    return not rest or not candidates.isdisjoint(_common())


def _letters(text: str) -> str:
    return "".join(filter(str.isalpha, fold(text)))


@cache
def _common() -> frozenset[str]:
    from zxcvbn.frequency_lists import FREQUENCY_LISTS  # large, and needed only at a level

    return frozenset(FREQUENCY_LISTS["passwords"])
