"""Names sessions with their term, since every term numbers its sessions from one."""

import re
from collections.abc import Mapping
from functools import lru_cache
from unicodedata import normalize

from hub.meeting.sitting.outline import Outline

_STATED = re.compile(r"(?i)\b(kh(óa|oá) ([IVXL]+|\d+)\b|nhiệm k[ỳì] \d)")


@lru_cache(maxsize=64)
def parse_term(label: str) -> tuple[str, str]:
    """Split `Khóa XI, nhiệm kỳ 2026 – 2031` into `XI` and `2026-2031`."""
    years = re.findall(r"\b(?:19|20)[0-9]{2}\b", label)
    name = re.search(r"\b([IVXL]+|[0-9]{1,2})\b", label.upper())
    return name[0] if name else "", "-".join(years[:2])


def name_with_term(name: str, term: str) -> str:
    """Turn `Kỳ họp thứ 5` into `Kỳ họp thứ 5 khóa XI`, unless the name states its term."""
    numeral, years = parse_term(term)
    if not (name and (numeral or years)) or _STATED.search(normalize("NFC", name)):
        return name
    return f"{name} khóa {numeral}" if numeral else f"{name} nhiệm kỳ {years}"


def distinct_names(outlines: Mapping[int, Outline]) -> dict[int, str]:
    """Return all names by number. The council's sessions have their term once there are two."""
    sessions = {number: it.session for number, it in outlines.items() if not it.host}
    terms = (parse_term(session.term) for session in sessions.values())
    names = {number: outline.session.name for number, outline in outlines.items()}
    if len({numeral or years for numeral, years in terms} - {""}) < 2:
        return names
    return names | {number: name_with_term(it.name, it.term) for number, it in sessions.items()}
