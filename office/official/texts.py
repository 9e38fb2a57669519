"""The words of the form, the same in PDF and DOCX."""

from __future__ import annotations

import re
import unicodedata
from datetime import date
from typing import TYPE_CHECKING

from hub.catalogue import text
from office.kit.council.profile import current_profile
from office.kit.text import capfirst

if TYPE_CHECKING:
    from office.official.document import Official, Table

_COUNCIL = re.compile(r"(hội đồng nhân dân|hđnd|đoàn đại biểu quốc hội) (.+)", re.IGNORECASE)
_LEVEL = re.compile(
    r"(tỉnh|thành phố|tp\.?|thị xã|thị trấn|xã|phường|đặc khu|huyện|quận) (.+)", re.I
)
_ROMAN = ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")


def place_of(council: str) -> str:
    """Return the place of a dateline: `Nghệ An`, but `Phường 5`."""
    profile = current_profile()
    unit = territory_of(council)
    if profile.place and unit.upper() == territory_of(profile.name).upper():
        return profile.place
    level = _LEVEL.fullmatch(unit)
    if level is None:
        return unit
    if level[2].isdecimal() or level[2].lower() == "hồ chí minh":
        return capfirst(unit)
    return level[2]


def territory_of(council: str) -> str:
    """Return `tỉnh Nghệ An` from the name of a council or from a letterhead."""
    match = _COUNCIL.search(_spaced(council.partition("\n")[0] if superior(council) else council))
    return re.split(r",| khóa | khoá ", match[2], flags=re.IGNORECASE)[0] if match else ""


def superior(letterhead: str) -> str:
    """Return the council's name if it stands on a line of its own above one of its bodies."""
    first, _, body = letterhead.partition("\n")
    return _spaced(first).upper() if body and first.startswith("HĐND ") else ""


def issuer(council: str) -> tuple[str, ...]:
    """Return the lines of the body's name: `HỘI ĐỒNG NHÂN DÂN`, `TỈNH NGHỆ AN`."""
    name = _spaced(council.partition("\n")[2] if superior(council) else council).upper()
    match = _COUNCIL.fullmatch(name)
    return match.groups() if match else (name,)


def session_ordinal(number: str) -> str:
    """Return a session's number as it follows `kỳ họp thứ`: the first is always `nhất`."""
    return "nhất" if number.lstrip("0") == "1" else number


def dated(day: date, language: str = "vi") -> str:
    """Return a day as the decree writes it, with a zero before January and February only."""
    month = f"{day:%m}" if day.month < 3 else day.month
    return text(language, "official.day", day=f"{day:%d}", month=month, year=day.year)


def dateline(official: Official) -> tuple[str, str]:
    """Return the place with its comma, and the day if the paper has one."""
    place = official.place or place_of(official.council)
    day = official.day and dated(date.fromisoformat(official.day), official.language)
    return place and f"{place},", day


def blank_number(official: Official) -> str:
    """Return what stands for the number until it is stamped or written in: `……/TB-HĐND`."""
    return f"……/{official.symbol or '…………'}"


def blank_day(language: str) -> str:
    return text(language, "official.day", day="…", month="…", year="……")


def recipients(official: Official) -> list[str]:
    """Return the lines under `Nơi nhận`: each ends with a semicolon, the last with a full stop."""
    names = [name for recipient in official.recipients if (name := recipient.strip("-–;. \n"))]
    return [f"- {name}{'.' if at == len(names) else ';'}" for at, name in enumerate(names, 1)]


def annex_label(official: Official, number: int) -> str:
    """Return `Phụ lục II`; a single annex has no number."""
    word = text(official.language, "official.annex")
    roman = "X" * (number // 10) + _ROMAN[number % 10] if number < 40 else number
    return f"{word} {roman}" if len(official.annexes) > 1 else word


def pieces(words: str, phrases: tuple[str, ...]) -> list[tuple[str, bool]]:
    """Cut a text where it turns bold. Each phrase counts once, if it can after the one before."""
    spans, after = [], 0
    for phrase in filter(None, phrases):
        start = words.find(phrase, after)
        start = words.find(phrase) if start < 0 else start
        if start >= 0:
            spans.append((start, after := start + len(phrase)))
    cut, at = [], 0
    for start, end in sorted(spans):
        cut += [(words[at:start], False), (words[max(at, start) : end], True)]
        at = max(at, end)
    return [piece for piece in (*cut, (words[at:], False)) if piece[0]]


def shares(table: Table) -> list[float]:
    """Return each column's share of the line; without widths, the texts decide."""
    count = max(map(len, (table.heads, *table.rows)))
    widths = list(table.widths)
    if len(widths) != count or min(widths, default=0) <= 0:
        columns = zip(*(pad_row(row, count) for row in (table.heads, *table.rows)), strict=True)
        widths = [(3 + min(60, max(map(len, column)))) ** 0.7 for column in columns]
    return [width / sum(widths) for width in widths]


def pad_row(row: tuple[str, ...], count: int) -> tuple[str, ...]:
    return row + ("",) * (count - len(row))


def is_figure(cell: str) -> bool:
    """Whether a cell is centred: a figure or a sign."""
    return len(cell) < 3 or not any(map(str.isalpha, cell))


def _spaced(name: str) -> str:
    return " ".join(unicodedata.normalize("NFC", name).split())
