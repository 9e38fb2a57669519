"""What the title lines above a table say of the session: council, number, term and days."""

import re
from collections.abc import Sequence
from datetime import date
from itertools import takewhile

from hub.catalogue import text
from office.kit.tabular.times import HOUR, LUNAR_DATE, ExtractedTimes, extract_times, in_figures
from office.kit.tabular.words import is_dateline, parse_numeral, search_words
from office.text.official.texts import session_ordinal

TitleFacts = dict[str, str | int | date]

_LEVEL = r"(tỉnh|thành phố|tp\.?|thị xã|thị trấn|huyện|quận|xã|phường|đặc khu)"
_BODY = r"(?:hội đồng nhân dân|hđnd)"
_COUNCIL = re.compile(rf"{_BODY}\s+{_LEVEL}\s+(.+)$", re.I)
_AFTER_PLACE = re.compile(
    r"(?:[,(;:_]|\b(?:khóa|khoá|nhiệm k[ỳì]|k[ỳì] họp|lần thứ|năm \d|ngày|dự|tham dự|về|cộng h)).*",
    re.I,
)
_NUMBER = re.compile(r"k[ỳìy] h[ọo]p\b(?:[^,]{0,40}?\b(?:thứ|thu|số)\s+|\s*(?=\d\d?\b))(.+)", re.I)
_SPECIAL = re.compile(
    r"kỳ họp (?:chuyên đề|bất thường|đột xuất|(?:thường lệ )?\w+ năm \d{4})", re.I
)
_TERM_NO = re.compile(r"kh[óo][áa]?\s+([IVXLC]{1,8}|\d{1,2})\b", re.I)
_TERM = re.compile(r"nhiệm k[ỳì]\s+(\d{4})\s*[-–]\s*(\d{4})", re.I)
_VENUE = re.compile(r"địa điểm(?: họp)?\s*:\s*(?:tại )?(.+?)[.)]*$", re.I)
_AND = r"\s*(?:,|[-–&]|và|đến(?: hết)?)\s*(?:sáng |chiều )?(?:ngày )?"
_DAYS = re.compile(
    rf"(?<![\d/])((?:\d\d?{_AND}){{0,9}}\d\d?)\s*(?:tháng|/)\s*(\d\d?)\b(?:\s*(?:năm|/)\s*(\d{{4}}))?",
    re.I,
)
_OTHER_FIGURES = re.compile(r"(thứ|khóa|họp) \d+\b(?!/)|\((thay|tức|nhằm|dời|lùi)[^)]*\)", re.I)
# Lines that date a paper, not the session.
_PAPER = (
    "kèm|ngày bầu cử|căn cứ|ban hành|cập nhật|tính đến|^số|^dự thảo|(in|lập|sửa) ngày|ngày (in|lập)"
)


def parse_titles(lines: Sequence[str], others: Sequence[str] = ()) -> TitleFacts:
    """Return the session's facts that title lines state. An earlier line prevails.

    Days are taken from `others` only if `lines` name none.
    """
    facts: TitleFacts = {}
    # A letterhead may name the council above as well; the session's own line says which sits.
    sits = (re.search(rf"kỳ họp.*?{_BODY}\s+{_LEVEL}", value, re.I) for value in (*lines, *others))
    level = next((_level(match[1]) for match in sits if match), None)
    for line in sorted(
        _rejoined([*lines, *others]), key=lambda value: bool(search_words(_PAPER, value))
    ):
        in_line = _parse_line(line[:500])
        facts = (in_line if level in (None, in_line.get("level", level)) else {}) | facts
    titles = [line for line in others if search_words("họp", line)]
    if days := [day for line in lines for day in days_in(line)] or [
        day for line in titles for day in days_in(line)
    ]:
        facts |= {"start": min(days), "end": max(days)}
    if "number" in facts:
        ordinal = session_ordinal(str(facts["number"]))
        facts["name"] = text("vi", "office.import.session_named", number=ordinal)
    if "name" in facts:
        term = "term_no" in facts and text("vi", "office.import.term_named", term=facts["term_no"])
        facts["name"] = " ".join(
            str(entry) for entry in (facts["name"], facts.get("council"), term) if entry
        )
    return facts


def _rejoined(lines: list[str]) -> list[str]:
    """Return the lines with a letterhead's two halves of the council's name as one."""
    whole = list(lines)
    for at, line in enumerate(lines):
        if re.search(rf"{_BODY}$", line, re.I):
            below = (
                value for value in lines[at + 1 : at + 4] if re.match(rf"{_LEVEL}\s", value, re.I)
            )
            whole[at] = f"{line} {next(below, '')}"
    return whole


def _parse_line(line: str) -> TitleFacts:
    facts = _council(line)
    if (match := _NUMBER.search(line)) and (number := parse_numeral(match[1])):
        facts["number"] = number
    if match := _SPECIAL.search(line):
        facts["name"] = match[0].capitalize()
    if match := _TERM_NO.search(line):
        facts["term_no"] = match[1].upper()
    if match := _TERM.search(line):
        facts["term"] = f"{match[1]}-{match[2]}"
    if match := _VENUE.search(line):
        facts["venue"] = match[1]
    return facts


def _level(written: str) -> str:
    return "thành phố" if written.lower().startswith("tp") else written.lower()


def _council(line: str) -> TitleFacts:
    match = _COUNCIL.search(line)
    place = _AFTER_PLACE.sub("", match[2]).strip(" -–.)") if match else ""
    place = " ".join(takewhile(lambda word: not word[0].islower(), place.split())).strip(" -–")
    if not match or not place:
        return {}
    level = _level(match[1])
    place = place.title() if place.isupper() else place
    council = text("vi", "office.import.council_named", level=level, place=place)
    return {"level": level, "province": place, "council": council}


def dates_paper(line: str) -> bool:
    """Return whether a line's date is that of the paper, and not of the session."""
    return is_dateline(line) or bool(search_words(_PAPER, line))


def days_in(line: str) -> list[date]:
    """Return the days of the session that a line names: `08, 09 và 10/12/2026`."""
    if dates_paper(line):
        return []
    line = _OTHER_FIGURES.sub(" ", LUNAR_DATE.sub(" ", in_figures(line)))
    days, year = [], 0
    for match in reversed(list(_DAYS.finditer(HOUR.sub(" ", line[:500])))):
        year = int(match[3] or year)
        days += [
            ExtractedTimes(day=(int(entry), int(match[2]), year))
            for entry in re.findall(r"\d+", match[1])
        ]
    return [day for when in days or [extract_times(line)] if (day := when.on())]
