"""Compares two entries' names and births, to find out whether they mean one person.

A post or an address proves nothing either way.
"""

import re
import unicodedata
from enum import StrEnum, auto

_TONE = re.compile("[\u0300\u0309\u0303\u0301\u0323]")
_HONORIFIC = re.compile(r"^(?:ông|bà|đồng chí|đ c) (?=\S+ \S)")


class Evidence(StrEnum):
    """What is known about two people of one name. With `NONE`, somebody must be asked."""

    SAME = auto()
    DIFFERENT = auto()
    NONE = auto()


def compare_births(first: str | None, second: str | None) -> Evidence:
    """Compare two ISO days or years of birth, as far as both go."""
    if not (first and second):
        return Evidence.NONE
    agree = first.startswith(second) or second.startswith(first)
    return Evidence.SAME if agree else Evidence.DIFFERENT


def format_birth(born: str | None) -> str:
    return "/".join(reversed((born or "").split("-")))


def comparable_name(name: str) -> str:
    """Return a name as it is compared: `Hoà` is `HÒA`, but `Hùng` is not `Hưng`."""
    words = unicodedata.normalize("NFD", name.casefold()).split()
    return " ".join(_TONE.sub("", word) + "".join(_TONE.findall(word)) for word in words)


def same_name(first: str, second: str) -> bool:
    """Return whether two typed names are the same, with or without "ông" or "bà".

    They may still be those of two people.
    """
    return _bare(first) == _bare(second)


def _bare(name: str) -> str:
    words = re.findall(r"\w+", unicodedata.normalize("NFC", name.casefold()))
    return comparable_name(_HONORIFIC.sub("", " ".join(words)))
