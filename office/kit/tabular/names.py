"""Distinguishes personal names from other text in a name column."""

import re

from office.kit.tabular.words import COMMON, search_words, split_marker

_AFTER_NAME = re.compile(r"\s*(?:[,;:(]|\s[-–]\s)\s*")
MOST_WORDS = 7


def split_name(text: str) -> tuple[str, str]:
    """Return the name, and what follows it in its cell: `Lê Thị Hoa, Chủ tịch HĐND`."""
    text = re.sub(r"^(Ông|Bà|Đ/c):", r"\1", split_marker(text)[1], flags=re.I)
    name, *rest = _AFTER_NAME.split(text, maxsplit=1)
    return name.rstrip("*. "), "".join(rest).strip("().; ")


def split_honorific(name: str) -> tuple[str, str]:
    """Split `Bà Lê Thị Hoa` into `Bà` and `Lê Thị Hoa`. The name keeps at least two words."""
    match = search_words(COMMON.honorific, name)
    rest = name[match.end() :].lstrip(".: ") if match else ""
    return (match[0], rest) if match and re.search("[ '’]", rest) else ("", name)


def is_nobody(text: str) -> bool:
    """Return whether this names a unit, a post or a gap rather than a person."""
    name = split_honorific(split_name(text)[0])[1]
    if not any(map(str.isalpha, name)) or len(name.split()) > MOST_WORDS:
        return True
    if re.match("Ban [A-Z]{2}", name):  # `Ban KT-NS` is not of the family Bàn
        return True
    # `Kính mời` is a phrase; `Lê thị Hoa` and `Ksor h'Bia` are names typed in haste.
    phrase = " " in name and name[0].isupper() and name[1:].islower()
    if phrase and not search_words(COMMON.family, name):
        return True
    return bool(search_words(COMMON.nobody, name)) or name.lower().startswith("tổ ")


def is_capitalised(text: str) -> bool:
    return all(word[0].isupper() for word in text.split())


def is_person(text: str) -> bool:
    """Return whether this is very likely a name: capitals, and a title or a common family name."""
    title, name = split_honorific(split_name(text)[0])
    recognised = title or (" " in name and search_words(COMMON.family, name))
    return bool(recognised) and is_capitalised(name) and not is_nobody(text)


def names_in(lines: list[str]) -> list[str]:
    """Return the people of a cell that names several: one a line, or `Các ông: A, B và C`."""
    text = re.sub(
        r"(?i)^(các )?(ông|bà|đ/c|đồng chí)[^:]{0,8}:", "", split_marker(" ".join(lines))[1]
    )
    inline = re.split(r"\s*(?:[,;]|\bvà\b)\s*", text.strip(" .;"))
    # Two short lines may be one long name.
    lined = lines if len(lines) > 2 or len(text.split()) > 5 else []
    for names in (lined, inline):
        alike = all(
            is_capitalised(split_honorific(split_name(name)[0])[1]) and " " in name
            for name in names
        )
        if alike and sum(map(is_person, names)) > 1:
            return names
    return []


def names_several(lines: list[str]) -> bool:
    """Return whether a guest's entry names two people.

    Two words, as in `Hà Nội`, are too few to count as a name.
    """
    parts = re.split(r"[,;\n]| và ", "\n".join(lines))
    names = (split_honorific(split_name(part.strip())[0])[1] for part in parts)
    return sum(len(name.split()) > 2 and is_person(name) for name in names) > 1
