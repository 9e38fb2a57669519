"""The fixed wording of an official paper, such as its letterhead and date, for PDF and DOCX.

The decree is Decree 30/2020, which prescribes the form of such papers.
"""

import re
import unicodedata
from collections.abc import Iterable
from datetime import date

from hub.catalogue import text
from office.kit.council.profile import current_profile
from office.kit.text import capfirst
from office.text.official.document import Annex, Official, Paragraph, Table
from office.text.official.placeholders import BRACKETS

_COUNCIL = re.compile(r"(hội đồng nhân dân|hđnd|đoàn đại biểu quốc hội) (.+)", re.IGNORECASE)
_LEVEL = re.compile(
    r"(tỉnh|thành phố|tp\.?|thị xã|thị trấn|xã|phường|đặc khu|huyện|quận) (.+)", re.I
)
ARTICLE = re.compile(r"Điều \d+[a-zđ]?[.:](?=\s)")
_ABOUT = re.compile(r"^(v/v|về việc|về)[:.]? ", re.IGNORECASE)
_ANNEXED = re.compile(r"(^|\()(ban hành )?kèm theo ")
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


def lower_first(title: str) -> str:
    """Continue a sentence with a title, unless it starts with an abbreviation."""
    return title if title[:2].isupper() else title[:1].lower() + title[1:]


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


def letter_subject(official: Official) -> str:
    """Return the line below a letter's number, `V/v …`. Other papers have a title instead."""
    if official.kind or not official.numbered:
        return ""
    subject = _ABOUT.sub("", official.title)
    is_sentence = subject == official.title and not subject[:2].isupper()
    return f"V/v {subject[:1].lower() + subject[1:] if is_sentence else subject}"


def rule_length(lines: Iterable[str], room: float) -> float:
    """Return the millimetres of the rule below a name or title: about 2/5 of its longest line."""
    longest = max(lines, key=len)
    width = len(longest) * (2.8 if longest.isupper() else 2.2)
    return 0.4 * min(room, 0.75 * room if BRACKETS.search(longest) else width)


def roman(number: int) -> str:
    return "X" * (number // 10) + _ROMAN[number % 10] if number < 40 else str(number)


def annex_label(official: Official, number: int) -> str:
    """Return `Phụ lục II`; a single annex has no number."""
    word = text(official.language, "official.annex")
    return f"{word} {roman(number)}" if len(official.annexes) > 1 else word


def annex_reference(official: Official, annex: Annex) -> str:
    """Return the line that names an annex's paper, unless the annex has one of its own."""
    first_lines = (block.text.lower() for block in annex.blocks[:3] if isinstance(block, Paragraph))
    if not official.numbered or any(
        _ANNEXED.search(line) for line in (annex.title.lower(), *first_lines)
    ):
        return ""
    return text(
        official.language,
        "official.annex_to",
        kind=official.kind.capitalize() or text(official.language, "official.letter"),
        number=official.number or blank_number(official),
        day=dateline(official)[1] or blank_day(official.language),
        issuer=official.council.rpartition("\n")[2],
    )


def split_bold(words: str, phrases: tuple[str, ...]) -> list[tuple[str, bool]]:
    """Split a text into pieces, each with whether it is bold.

    Each of the bold `phrases` is used once, where possible after the one before it.
    """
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
        widths = list(map(_width, columns))
    return [width / sum(widths) for width in widths]


def _width(column: tuple[str, ...]) -> float:
    """Weigh a column by its longest text, and by its longest word so that dates stay whole."""
    word = max((len(word) for cell in column for word in cell.split()), default=0)
    return float(max((3 + min(60, max(map(len, column)))) ** 0.7, 1.3 * min(word, 12)))


def pad_row(row: tuple[str, ...], count: int) -> tuple[str, ...]:
    """Fill a row up to `count` cells with empty ones."""
    return row + ("",) * (count - len(row))


def is_figure(cell: str) -> bool:
    return len(cell) < 3 or not any(map(str.isalpha, cell))


def _spaced(name: str) -> str:
    return " ".join(unicodedata.normalize("NFC", name).split())
