"""Reads a cell's deadline: a day, or a span of time, which ends on its last day.

The cell is understood only if no word is left over. "Trước ngày 30/9" includes that day.
"""

import re
from calendar import monthrange
from datetime import date, timedelta
from typing import NamedTuple

from office.kit.tabular.cells import MONTH_NAMES, as_date
from office.kit.tabular.phrases import CellText, compile_phrase
from office.kit.tabular.times import LUNAR_DATE, in_figures
from office.kit.tabular.words import parse_numeral

_YEAR = r"(?P<year>(19|20)\d\d)"
_OF_YEAR = rf"(,? năm | ?[/.,-] ?| ){_YEAR}"
_MONTH = r"(?P<month>1[0-2]|0?[1-9])"
_MONTH_NAME = rf"({'|'.join(MONTH_NAMES)})[a-z]*"
_ORDINAL = "(iv|i{1,3}|0?[1-4]|một|hai|ba|bốn|tư)"
_TO = r"( ?[-–—] ?| (đến|tới)( hết)? )"
_OR_AND = rf"({_TO}| ?[,+&] ?| và )"
_WEEKDAY = r"(thứ ([2-7]|hai|ba|tư|năm|sáu|bảy)|chủ nhật|(mon|tues|wednes|thurs|fri|satur|sun)day)"
_HOUR = (
    r"\d\d?(:\d\d(:\d\d(\.\d+)?)?| ?(h|g|giờ)( ?\d\d(?![\d/.-]))?( phút)?)( ?(am|pm|sa|ch))?"
    r"( ?(z|gmt|utc))?( ?[+-]\d\d:?\d\d)?"
)
_DAY = (
    r"(?P<day>\d\d?( ?(?P<by>[/.-]) ?\d\d? ?(?P=by) ?|[ ,]\d\d?[ ,]"
    r"|(/| tháng | thg )\d\d?(,? năm |, |/))(\d{4}|\d\d)"
    r"|\d{4}[/.-]\d\d?[/.-]\d\d?|\d{8}"
    rf"|(\d\d?[ -]{_MONTH_NAME}|{_MONTH_NAME} \d\d?),?[ -](\d{{4}}|\d\d))"
)
_EARLIER_DAY = r"(?P<first>\d\d?((/| tháng )\d\d?((/| năm )\d{4})?)?)"
# Each may begin with the start of a range. The first that fits counts.
_SPANS = {
    "day": rf"(?<!tháng )(?<!quý )(ngày )?"
    rf"({_EARLIER_DAY}( ?[-–—] ?(?=\d\d?/)| [-–—] | đến( hết)? )(ngày )?)?"
    rf"{_DAY}(t{_HOUR})?",
    "quarter": rf"(quý ?|q\.?)((?P<first>{_ORDINAL}((/| năm )\d{{4}})?){_OR_AND}(quý ?|q)?)?"
    rf"(?P<quarter>{_ORDINAL}){_OF_YEAR}",
    "half": rf"((0?6|sáu) tháng|nửa) (?P<half>đầu|cuối){_OF_YEAR}",
    "month": rf"(tháng ?|thg ?|t)?((?P<first>\d\d?((/| năm )\d{{4}})?){_OR_AND}(tháng |t)?)?"
    rf"{_MONTH}{_OF_YEAR}",
    "named": rf"(?P<name>{_MONTH_NAME}){_OF_YEAR}",
    "year": rf"(năm |giai đoạn )?((?P<first>\d{{4}}){_TO}(năm )?)?{_YEAR}",
}
_PATTERNS = {
    unit: compile_phrase(rf"(?<![\d/.-])(?P<since>từ )?({words})(?![/.-]\d)")
    for unit, words in _SPANS.items()
}
_LEAD = compile_phrase(
    r"((thời )?hạn( chót| cuối| hoàn thành)?:? )?((hoàn thành|xong) )?((chậm|muộn) nhất (là )?)?"
    r"((?P<before>trước) |trong |vào |đến )?(?P<end>cuối |hết )?$"
)
_BESIDE_DAY = compile_phrase(rf"(?<![\d/.-])(lúc )?{_HOUR}|{_WEEKDAY}|dương lịch|tức( là)?")
_LONGEST = 300


class DeadlineReading(NamedTuple):
    """`day` is the deadline only if nothing is `unread`; otherwise it is a suggestion."""

    day: date | None
    unread: str


def read_deadline(text: str) -> DeadlineReading:
    """Return the day on which a deadline ends, and the words that were not understood."""
    cell = CellText(in_figures(text[:_LONGEST]) + text[_LONGEST:])
    bare = cell.bare[:_LONGEST]
    for lunar in LUNAR_DATE.finditer(cell.text[:_LONGEST]):  # the solar day may stand beside it
        cell.mark(*lunar.span())
        bare = bare[: lunar.start()] + ";" * len(lunar[0]) + bare[lunar.end() :]
    matches = ((unit, pattern.search(bare)) for unit, pattern in _PATTERNS.items())
    unit, match = next((pair for pair in matches if pair[1]), ("", None))
    if not match:
        return DeadlineReading(as_date(cell.text)[0], cell.text)
    is_lunar = unit != "day" and LUNAR_DATE.search(cell.text[:_LONGEST])
    if is_lunar or not (span := _span(unit, match)):
        return DeadlineReading(None, cell.text)
    first, last = span
    # The group `first` is the start of a range, and `since` is the word "từ" (from).
    is_range = bool(match.groupdict().get("first"))
    # "Từ 1/3/2027" names a start, and "tháng 11-2/2027" may not mean what it seems to.
    is_understood = _is_ascending(unit, match, last) if is_range else not match["since"]
    if is_understood:
        cell.mark(*match.span())
    for beside in _BESIDE_DAY.finditer(bare) if unit == "day" else ():
        cell.mark(*beside.span())
        bare = bare[: beside.start()] + " " * len(beside[0]) + bare[beside.end() :]
    before = bare[: match.start()].rstrip(" ,(")
    lead = _LEAD.search(f"{before} ")
    if lead and not (is_range and lead["before"]):
        cell.mark(lead.start(), len(before))
        # "Trước tháng 9" (before September) ends on the day before that period begins.
        if lead["before"] and not lead["end"] and first < last:
            last = first - timedelta(days=1)
    return DeadlineReading(last, cell.unread)


def _span(unit: str, match: re.Match[str]) -> tuple[date, date] | None:
    """Return the first and the last day of a period, or of the last one of a range."""
    if unit == "day":
        digits = re.sub(r"^(\d\d?)[ ,](\d\d?)[ ,](\d+)$", r"\1/\2/\3", match["day"])
        day = as_date(re.sub(r"^(\d\d)(\d\d)(20\d\d)$", r"\1/\2/\3", digits))[0]
        return (day, day) if day else None
    if unit == "quarter":
        month, length = 3 * (parse_numeral(match["quarter"]) or 1), 3
    elif unit == "half":
        month, length = 6 if match["half"] == "dau" else 12, 6
    elif unit == "named":
        month, length = MONTH_NAMES.index(match["name"][:3]) + 1, 1
    else:
        month, length = (int(match["month"]), 1) if unit == "month" else (12, 12)
    year = int(match["year"])
    return date(year, month - length + 1, 1), date(year, month, monthrange(year, month)[1])


def _is_ascending(unit: str, match: re.Match[str], last: date) -> bool:
    """Return whether a range begins before it ends.

    A month or year that its start omits is taken from its end.
    """
    end = {
        "day": [last.day, last.month, last.year],
        "month": [last.month, last.year],
        "quarter": [last.month // 3, last.year],
        "year": [last.year],
    }[unit]
    start = [parse_numeral(part) or 0 for part in re.split("/| thang | nam ", match["first"])]
    return (start + end[len(start) :])[::-1] < end[::-1]
