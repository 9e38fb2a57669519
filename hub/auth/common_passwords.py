"""Recognise a password that is a common word, a name, a place or a pattern, with digits added."""

import re
from collections.abc import Collection, Iterable
from functools import cache

from hub.auth import vietnamese_words
from hub.meeting.sitting.names import fold

# `docs/operate/security-level.md` lists them too.
CONTEXT_WORDS = (
    *("nghị trường", "hội đồng nhân dân", "hội đồng", "HĐND", "UBND", "văn phòng", "Việt Nam"),
    *("đại biểu", "chủ tịch", "thư ký", "quản trị", "kỳ họp", "mật khẩu", "admin", "password"),
)
MAX_NAME_PARTS = 4
SHORTEST_WORD = 4  # a random password often has a shorter one by chance
MIN_FREE_CHARACTERS = 6  # outside known words, dates, runs and repeats
_PADDING = re.compile(r"^[\W\d_]+|[\W\d_]+$")
_LOOKALIKES = str.maketrans("@4310$5", "aaeioss")
_DATE = re.compile(r"(?:[0-3]\d\D?[01]\d\D?)?(?:19|20)\d\d")
_REPEAT = re.compile(r"(.{1,8}?)\1+")
_ROWS = (
    *("abcdefghijklmnopqrstuvwxyz", "01234567890", "!@#$%^&*()"),
    *("qwertyuiop", "asdfghjkl", "zxcvbnm", "1qaz2wsx3edc4rfv", "1q2w3e4r5t6y"),
)
_RUN = re.compile(
    "|".join(
        re.escape(row[start : start + length])
        for length in range(26, 2, -1)
        for row in (*_ROWS, *(row[::-1] for row in _ROWS))
        for start in range(len(row) - length + 1)
    )
)


def is_guessable(password: str, own_words: Iterable[str]) -> bool:
    """Return whether a password is common, also with digits, symbols or known words added."""
    plain = fold(password)
    words = sorted(filter(None, map(_letters, (*CONTEXT_WORDS, *own_words))), key=len, reverse=True)
    known = re.compile("|".join(words))
    core = _PADDING.sub("", plain)
    spellings = {_letters(plain), _letters(core.translate(_LOOKALIKES))}
    spellings |= {known.sub("", spelling) for spelling in spellings}
    candidates = {password.lower(), plain, _PADDING.sub("", password.lower()), *spellings}
    candidates |= {_REPEAT.sub(r"\1", spelling) for spelling in spellings}
    return (
        not candidates.isdisjoint(_common())
        or any(_consists_of(spelling, _names(), MAX_NAME_PARTS) for spelling in spellings)
        or _count_free_characters(known.sub("", plain)) < MIN_FREE_CHARACTERS
    )


def _letters(text: str) -> str:
    return "".join(filter(str.isalpha, fold(text)))


def _consists_of(text: str, words: Collection[str], most: int) -> bool:
    """Return whether a text is at most `most` of the words in a row."""
    if not text or not most:
        return not text
    return any(
        text[:end] in words and _consists_of(text[end:], words, most - 1)
        for end in range(1, len(text) + 1)
    )


def _count_free_characters(text: str) -> int:
    """Count what is left to guess: a date or a run counts as one, and a repeat as nothing."""
    return len(_REPEAT.sub(r"\1", _RUN.sub("\0", _DATE.sub("\1", text))))


@cache
def _common() -> frozenset[str]:
    """Return the words of all of zxcvbn's lists, as it keeps each only where it ranks best."""
    from zxcvbn.frequency_lists import FREQUENCY_LISTS  # large, and seldom needed

    words = (word for listed in FREQUENCY_LISTS.values() for word in listed)
    long_words = (word for word in words if len(word) >= SHORTEST_WORD)
    return frozenset((*FREQUENCY_LISTS["passwords"], *long_words))


@cache
def _names() -> frozenset[str]:
    from zxcvbn.frequency_lists import FREQUENCY_LISTS

    foreign = (*FREQUENCY_LISTS["male_names"], *FREQUENCY_LISTS["female_names"])
    return vietnamese_words.WORDS.union(name for name in foreign if len(name) >= SHORTEST_WORD)
