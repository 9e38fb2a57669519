"""Tells a person's name from what else stands in a column of names."""

from __future__ import annotations

import re

from office.tables.words import COMMON, says, split_marker

_AFTER_NAME = re.compile(r"\s*(?:[,;:(]|\s[-–]\s)\s*")
MOST_WORDS = 7


def split_name(text: str) -> tuple[str, str]:
    """Return the name, and what follows it in its cell: `Lê Thị Hoa, Chủ tịch HĐND`."""
    text = re.sub(r"^(Ông|Bà|Đ/c):", r"\1", split_marker(text)[1], flags=re.I)
    name, *rest = _AFTER_NAME.split(text, maxsplit=1)
    return name.rstrip("*. "), "".join(rest).strip("().; ")


def split_honorific(name: str) -> tuple[str, str]:
    """Return `Bà` and `Lê Thị Hoa`; a name keeps two words at least."""
    found = says(COMMON.honorific, name)
    rest = name[found.end() :].lstrip(".: ") if found else ""
    return (found[0], rest) if found and " " in rest else ("", name)


def is_nobody(text: str) -> bool:
    """Whether this names a unit, a post or a gap rather than a person."""
    name = split_honorific(split_name(text)[0])[1]
    if not any(map(str.isalpha, name)) or len(name.split()) > MOST_WORDS:
        return True
    return bool(says(COMMON.nobody, name)) or name.lower().startswith("tổ ")


def is_person(text: str) -> bool:
    """Whether this is very likely somebody's name: capitals, and a common family name."""
    name = split_honorific(split_name(text)[0])[1]
    capitals = " " in name and all(word[0].isupper() for word in name.split())
    return capitals and bool(says(COMMON.family, name)) and not is_nobody(text)
