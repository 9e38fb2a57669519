"""Reads a deadline as Vietnamese texts write it. "Trước ngày 30/9" includes that day."""

from __future__ import annotations

import re
from calendar import monthrange
from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.sitting.names import fold
from office.deadlines.rules import DAY, last_day
from office.kit.tables.words import numeral

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from office.deadlines.rules import Works

    Span = tuple[date, date]

# The patterns run over the text without its marks. A bare date may be that of a cited paper.
_BY = (
    r"\b(?P<by>truoc|cham nhat|(?:thoi )?han(?: chot| hoan thanh)?|den|trong|vao|xong|hoan thanh|"
    r"bat dau tu|tai ky hop(?: thuong le)?):?(?: la| vao| den| trong)?(?P<end> cuoi| het)? "
)
_YEAR = r"(?:(?: nam |,? |[/.-])(?P<year>20\d\d))?(?![/.-]?\d)\b"
_WITHIN = re.compile(
    r"\b(?:trong(?: thoi han| vong| thoi gian)?|sau|cham nhat(?: la)?|thoi han:?) "
    r"(?P<count>\d{1,3}) (?P<of>ngay lam viec|ngay|tuan|thang(?! dau| cuoi| \d| nam \d))\b"
)
# Words that set a time limit, but from which no day follows without a person.
_UNREAD = re.compile(
    r"\b(?:(?:truoc|cham nhat(?: la)?|thoi han:)(?: vao)? (?:"
    r"(?:ngay )?\d\d?(?:[/.-]\d+){1,2}|ngay \d\d?(?: thang \d+)?|"
    r"thu (?:hai|ba|tu|nam|sau|bay|[2-7])|chu nhat|cuoi (?:tuan|thang|quy|nam)|"
    r"mua (?:mua|kho|lu|bao)|(?:ngay )?khai giang|nam hoc|(?:ky|phien) hop (?:toi|sau))|"
    r"(?:truoc|trong|sau|cham nhat) (?:(?:dip )?tet|(?:ngay )?hom nay|(?:ngay|sang|chieu) mai))\b"
)


class Deadline(NamedTuple):
    day: date | None  # None: a person must read it
    words: str  # as the text has them


def deadline_in(words: str, since: date, works: Works) -> Deadline | None:
    """Return the latest deadline of a text. One without a year is the next after `since`."""
    bare = "".join((fold(sign) or " ")[0] for sign in words)  # as long as the text
    found = [
        (day, words[match.start() : match.end()])
        for match, day in (*_named(bare, since), *_counted(bare, since, works))
    ]
    if found:
        return Deadline(*max(found))
    unread = _UNREAD.search(bare)
    return Deadline(None, words[unread.start() : unread.end()]) if unread else None


def _named(bare: str, since: date) -> Iterator[tuple[re.Match[str], date]]:
    for pattern, span in _PERIODS:
        for match in pattern.finditer(bare):
            year = match.groupdict().get("year")
            if span is _day and not year and _is_fraction(match):
                continue
            years = [int(year)] if year else [since.year, since.year + 1]
            ends = (_end(match, span, one, since) for one in years)
            if days := [it for it in ends if it and (year or it >= since)]:
                yield match, days[0]


def _is_fraction(match: re.Match[str]) -> bool:
    """`đến 3/4 số hộ` names no day."""
    return match["by"] in ("den", "trong", "vao") and "ngay" not in match[0]


def _end(match: re.Match[str], span: Callable[..., Span], year: int, since: date) -> date | None:
    try:
        first, last = span(match, year, since)
    except ValueError:  # 31/9
        return None
    return first - DAY if match["by"] == "truoc" and not match["end"] and first < last else last


def _counted(bare: str, since: date, works: Works) -> Iterator[tuple[re.Match[str], date]]:
    for match in _WITHIN.finditer(bare):
        count, of = int(match["count"]), match["of"]
        if of == "thang":
            first, last = _months(since.year, since.month + count, 1)
            count = (min(first + (since.day - 1) * DAY, last) - since).days
        days = count * 7 if of == "tuan" else count
        yield match, last_day(since, days, working=of == "ngay lam viec", works=works)


def _months(year: int, month: int, count: int) -> Span:
    """A month above 12 lies in a later year."""
    first, last = (divmod(year * 12 + month - 1 + more, 12) for more in (0, count - 1))
    length = monthrange(last[0], last[1] + 1)[1]
    return date(first[0], first[1] + 1, 1), date(last[0], last[1] + 1, length)


def _day(match: re.Match[str], year: int, since: date) -> Span:
    day = date(year, int(match["month"]), int(match["day"]))
    return day, day


def _month(match: re.Match[str], year: int, since: date) -> Span:
    return _months(year, int(match["month"]), 1)


def _quarter(match: re.Match[str], year: int, since: date) -> Span:
    return _months(year, 3 * (numeral(match["quarter"]) or 1) - 2, 3)


def _year(match: re.Match[str], year: int, since: date) -> Span:
    """The middle of a year is a day, which "trước" includes."""
    if match["half"] == "giua ":
        return date(year, 6, 30), date(year, 6, 30)
    return _months(year, 1, 6 if "dau" in (match["half"] or "") else 12)


def _near(match: re.Match[str], year: int, since: date) -> Span:
    """This or the next week, month, quarter or year. A week ends on its Friday."""
    ahead = match["which"] != "nay"
    if match["of"] == "tuan":
        monday = since + (7 * ahead - since.weekday()) * DAY
        return monday, max(monday + 4 * DAY, since)
    count = {"thang": 1, "quy": 3, "nam": 12}[match["of"]]
    return _months(since.year, ((since.month - 1) // count + ahead) * count + 1, count)


_PERIODS = tuple(
    (re.compile(_BY + pattern), span)
    for pattern, span in (
        (
            rf"(?:ngay )?(?P<day>\d\d?)(?: thang |/|[.-](?=\d\d?[.-]20))(?P<month>\d\d?){_YEAR}",
            _day,
        ),
        (rf"thang (?P<month>1[0-2]|0?[1-9]){_YEAR}", _month),
        (rf"quy (?P<quarter>iv|i{{1,3}}|[1-4]){_YEAR}", _quarter),
        (
            r"(?P<half>giua |(?:0?6 thang|sau thang|nua) (?:dau|cuoi) )?nam (?P<year>20\d\d)\b",
            _year,
        ),
        (r"(?P<of>tuan|thang|quy|nam) (?P<which>nay|toi|sau)\b", _near),
    )
)
