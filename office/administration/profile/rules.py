"""Read a council's name as people type it, and work out which modules switch together."""

import re
import unicodedata
from collections.abc import Iterable

from office.kit.council.profile import COUNCIL, LEVEL_WORDS, CouncilLevel

# Every module, with all that it needs directly or indirectly.
NEEDS: dict[str, tuple[str, ...]] = {
    "petitions": (),
    "letters": (),
    "feedback": ("letters",),
    "tasks": (),
    "supervision": ("petitions", "tasks"),
    "opinions": (),
    "exchange": (),
    "kpi": ("petitions", "tasks", "supervision"),
    "centre": ("petitions", "letters", "feedback", "tasks", "supervision"),
}
ON_IN_A_COMMUNE = ("petitions", "tasks")  # the conclusions of its meetings give tasks

_BODY = re.compile(
    r"^(?:th[ưu][ờo]ng tr[ựu]c |văn phòng )?"
    r"(?:(?:h[ộo]i [đd][ồo]ng|[ủu][yỷ] ban) (?:nh[âa]n d[âa]n|nd)|h[đdð]nd|ubnd)\b[ .,:–-]*",
    re.I,
)
# Without accents these words also begin names, such as Xa Dung, so a whole name must follow.
_NAME_FOLLOWS = r"(?= \S+ \S| \d)"
_LEVELS = {
    CouncilLevel.PROVINCE: rf"tỉnh\b|tinh{_NAME_FOLLOWS}",
    CouncilLevel.CITY: r"th[àa]nh ph[ốo]\b|t\.?p(?:\b|(?=hcm))",
    CouncilLevel.COMMUNE: rf"xã\b|x\.|xa{_NAME_FOLLOWS}",
    CouncilLevel.WARD: rf"phường\b|p\.|phuong{_NAME_FOLLOWS}",
    CouncilLevel.ZONE: r"[đd][ặa]c khu\b",
}
_ABOLISHED = re.compile(r"(?:huyện|quận|thị xã|thị trấn) ", re.I)
_AFTER_NAME = re.compile(
    r"[,;(]| (?:kh[oó][aá] (?:[ivxl]+|\d+)\b|nhi[ệe]m k[ỳyì]\b"
    r"|(?:thuộc )?(?:tỉnh|huyện|thành phố|tp)\b.)",
    re.I,
)


def parse_name(typed: str) -> tuple[CouncilLevel | None, str]:
    """Return the level that a name states, if any, and its proper name: `Tân Phú`."""
    name = " ".join(unicodedata.normalize("NFC", typed).split())
    name = _BODY.sub("", name.strip('"“” '))
    for level, pattern in _LEVELS.items():
        if match := re.match(pattern, name, re.I):
            return level, _proper_name(name[match.end() :])
    return None, _proper_name(name)


def _proper_name(typed: str) -> str:
    """Return a name without what follows it, such as a term or a province, and capitalised."""
    name = _AFTER_NAME.split(typed)[0].strip(" .:–-")
    if name.lower() == "hcm":
        return "Hồ Chí Minh"
    return re.sub(r"[^ –-]+", lambda word: _capitalized(word[0]), name)


def _capitalized(word: str) -> str:
    """Capitalise a word of a name, keeping Roman numerals and mixed case as in `M'Drắk`.

    `Vi` is taken for a word rather than a numeral.
    """
    if word.lower() in ("ii", "iii", "iv"):
        return word.upper()
    return word if re.search("['’]", word) and word.istitle() else word.capitalize()


def is_abolished(name: str) -> bool:
    """Return whether a name begins with a level that has had no council since July 2025."""
    return bool(_ABOLISHED.match(name))


def full_name(level: CouncilLevel, name: str) -> str:
    return f"{COUNCIL} {LEVEL_WORDS[level]} {name}"


def with_needs(modules: Iterable[str]) -> set[str]:
    """Return these modules and those that must be on with them."""
    return {name for module in modules for name in (module, *NEEDS[module])}


def with_dependents(module: str) -> list[str]:
    """Return this module and those that must be off with it."""
    return [name for name, needs in NEEDS.items() if module in (name, *needs)]
