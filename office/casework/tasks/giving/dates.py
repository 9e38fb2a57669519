"""Reads a deadline as Vietnamese texts write it. "Trước ngày 30/9" includes that day.

`since` is the text's own date, and `works` tells whether a day is a working day. `bare` is the text
in lower case without diacritics ("marks"), at the same offsets.
"""

import re
from calendar import monthrange
from collections.abc import Callable, Iterator
from datetime import date
from typing import NamedTuple

from hub.meeting.sitting.names import fold
from office.council.deadlines.rules import DAY, Works, last_day, last_day_before
from office.kit.tabular.times import LUNAR_DATE, extract_times
from office.kit.tabular.words import parse_numeral, search_words

type Span = tuple[date, date]

JUST_PASSED = 60 * DAY  # so recent a day is more likely a slip than meant for next year

# The patterns run over the text without its marks. A bare date may be that of a cited paper.
_BY = (
    r"\b(?P<by>truoc|(?:cham|muon) nhat|"
    r"(?:thoi )?han(?: chot| hoan thanh)?|den|trong|vao|xong|hoan thanh|"
    r"bat dau tu|tai ky hop(?: thuong le)?):?(?: la| vao| den| trong)?(?P<end> cuoi| het)? "
    r"(?:\d\d?(?:h|:| gio) ?(?:\d\d)?(?: phut)?,? (?=ngay))?"
)
_YEAR = r"(?:(?: nam |,? |[/.-])(?P<year>20\d\d))?(?![/.-]?\d)\b"
_WITHIN = re.compile(
    r"\b(?:trong(?: thoi han| vong| thoi gian)?|sau|cham nhat(?: la)?|thoi han:?) "
    r"(?P<count>\d{1,3}) (?P<of>ngay lam viec|ngay|tuan|thang(?! dau| cuoi| \d| nam \d))\b"
)
_DIGIT = "(?:mot|hai|ba|bon|nam|lam|sau|bay|tam|chin)"
_NUMBER = rf"(?:\d{{1,3}}(?: \([a-z ]+\))?|(?:{_DIGIT} )?muoi(?: {_DIGIT})?|{_DIGIT}|nua)"
_LENGTH = (
    rf"(?<![\d/.-])(?<!ngay )(?!(?<=bao cao )0?[369] thang)\b(?P<count>{_NUMBER}) "
    r"(?P<of>ngay lam viec|ngay|tuan|thang|gio)\b"
    r"(?! \d| nam \d| (?:dau|cuoi) nam)"
)
_LIMIT = (
    r"\b(?:trong(?: thoi han| vong| thoi gian)?|sau|(?:cham|muon) nhat(?: la)?|thoi han:?(?: la)?)"
)
_REST = r"(?:[^,;.()]|\.(?=\d)){0,80}"
# A length that is counted from something else than the text's own date.
_RELATIVE = re.compile(
    rf"{_LENGTH}(?:,? \(?(?=ke tu|tinh tu|sau khi)| (?:ngay |lien |tiep theo )?)"
    rf"(?P<way>truoc|sau|(?:ke |tinh |bat dau )?tu|dau|cuoi|khi) (?!do\b)(?P<event>{_REST})"
)
_OWN_DATE = re.compile(
    r"(?:ngay )?(?:hom )?nay\b|(?:ngay|khi) (?:ky|ban hanh|giao|ra)"
    r"(?: (?:thong bao|van ban|ket luan|nghi quyet|chi dao|cong van|viec|nhiem vu))?(?: nay\b| ?$)"
)
_FULL_DATE = re.compile(r"(?:ngay )?\d\d?(?:[/.-]| thang )\d\d?(?:[/.-]| nam )20\d\d\b")
# These hold a date or a length that is not the deadline.
_MISLEADING = tuple(
    re.compile(value)
    for value in (
        rf"\b(?:truoc|sau) (?:ngay|khi|tet|ky|phien|dip|le|\d\d?/)(?:(?! trong |\. )[^,;]){{0,60}}?"
        rf"(?:, (?:it nhat|toi thieu))? {_LENGTH}",
        rf"\b(?:(?:ke|tinh) tu|tu ngay|sau (?:khi|ngay|tet|ky|phien|dip|le|nghi|dot))\b"
        rf"[^;.]{{0,160}}?{_LIMIT} {_LENGTH}",
        rf"\b(?:tuan|thang|ngay lam viec)(?: dau(?: tien)?| cuoi(?: cung)?)? (?:sau|truoc) "
        rf"(?:tet|khi|ky|dip|le|nghi)\b{_REST}",
        rf"{_BY}(?:ngay |thang |quy )?[\div/]+(?: thang \d+)? nam (?:sau|toi)\b",
    )
)
_ENDS_WITH_BY = re.compile(rf"(?:{_BY}|\b(?:sau|het|cuoi) )(?:ngay |dip |dau |giua )?$")
# Words that set a time limit, but from which no day follows without a person.
_UNREAD = re.compile(
    r"\b(?:(?:truoc|cham nhat(?: la)?|thoi han:)(?: vao)? (?:"
    r"(?:ngay )?\d\d?(?:[/.-]\d+){1,2}|ngay \d\d?(?: thang \d+)?|"
    r"thu (?:hai|ba|tu|nam|sau|bay|[2-7])|chu nhat|cuoi (?:tuan|thang|quy|nam)|"
    r"mua (?:mua|kho|lu|bao)|(?:ngay )?khai giang|nam hoc|(?:ky|phien) hop (?:toi|sau))|"
    rf"(?:{_LIMIT}|(?:xong|hoan thanh|thoi han|thoi gian) khong qua) {_LENGTH}|ra gieng|"
    r"(?:truoc|trong|vao|cham nhat|xong) (?:(?:tuan |nua )?(?:dau|giua)|tuan cuoi|trung tuan) "
    r"(?:thang|quy|nam|tuan)(?: [\div]+)?|"
    r"(?:truoc|trong|sau|cham nhat) (?:(?:(?:dip|ky|khi|dot|ngay) )?(?:(?:nghi )?tet|nghi le|"
    r"gio to|giao thua|trung thu|ong cong)|(?:ngay )?hom nay|(?:ngay|sang|chieu) mai))\b"
)


class Deadline(NamedTuple):
    day: date | None  # None: a person must read it
    words: str  # as the text has them


def deadline_in(words: str, since: date, works: Works) -> Deadline | None:
    """Return the latest deadline that a text sets, or None if it sets none.

    Its `day` is None if only a person can work it out, as for a lunar date. A date without a year
    is the next one after `since`; but one that has just passed is returned as that past day, so
    that a person decides.
    """
    bare = "".join((fold(sign) or " ")[0] for sign in words)  # as long as the text
    for match in LUNAR_DATE.finditer(words):
        if by := _ENDS_WITH_BY.search(bare, max(0, match.start() - 60), match.start()):
            return Deadline(None, words[by.start() : match.end()])
    results: list[tuple[date, str]] = []
    for match in list(_RELATIVE.finditer(bare)):
        start = match.start()
        limit = re.search(
            rf"(?:{_LIMIT}|it nhat|toi thieu|xong|hoan thanh) $", bare[max(0, start - 30) : start]
        )
        if not (limit or match["way"] in ("truoc", "sau", "ke tu", "tinh tu")):
            continue  # "3 tháng đầu", "2 ngày từ nguồn dự phòng"
        start -= len(limit[0]) if limit else 0
        day, end = _relative(match, since, works)
        # "Tập huấn 3 ngày trước ngày 20/2" may say how long the work lasts.
        lasts = not limit or (match["way"] == "truoc" and limit[0].startswith("trong"))
        if day is None or lasts or LUNAR_DATE.search(words, start, end + 20):
            return Deadline(None, words[start : match.end()].strip())
        results.append((day, words[start:end]))
        bare = bare[:start] + ";" * (end - start) + bare[end:]
    if unsure := next(filter(None, (entry.search(bare) for entry in _MISLEADING)), None):
        return Deadline(None, words[unsure.start() : unsure.end()])
    for match, day in (*_named_periods(bare, since), *_counted(bare, since, works)):
        if day < since and not match.groupdict().get("year"):
            return Deadline(day, words[match.start() : match.end()])
        results.append((day, words[match.start() : match.end()]))
    if results:
        latest, text = max(results)
        lunar = search_words(
            "(?<!tết )âm lịch|lịch âm", LUNAR_DATE.sub(" ", words)
        )  # of all its dates
        return Deadline(None if lunar else latest, text)
    unread = _UNREAD.search(bare)
    return Deadline(None, words[unread.start() : unread.end()]) if unread else None


def _named_periods(bare: str, since: date) -> Iterator[tuple[re.Match[str], date]]:
    """Yield each date, month, quarter or year that is named as a limit, with its deadline."""
    for pattern, span in _PERIODS:
        for match in pattern.finditer(bare):
            year = match.groupdict().get("year")
            if span is _day and not year and _is_fraction(match):
                continue
            years = [int(year)] if year else [since.year - 1, since.year, since.year + 1]
            ends = (_end(match, span, value, since) for value in years)
            if days := [end for end in ends if end and (year or end >= since - JUST_PASSED)]:
                yield match, days[0]


def _is_fraction(match: re.Match[str]) -> bool:
    """Return whether what looks like a day and month is a fraction, as in `đến 3/4 số hộ`."""
    return match["by"] in ("den", "trong", "vao") and "ngay" not in match[0]


def _end(match: re.Match[str], span: Callable[..., Span], year: int, since: date) -> date | None:
    """Return the deadline that a matched period sets in a year, or None if there is no such day."""
    try:
        first, last = span(match, year, since)
    except ValueError:  # 31/9
        return None
    # "Trước" (before) a month or year means the day before it begins, unless its end is named.
    # Before a single day includes that day.
    return first - DAY if match["by"] == "truoc" and not match["end"] and first < last else last


def _counted(bare: str, since: date, works: Works) -> Iterator[tuple[re.Match[str], date]]:
    """Yield each length of time, such as "trong 10 ngày", with its last day from `since`."""
    for match in _WITHIN.finditer(bare):
        yield match, _after(since, int(match["count"]), match["of"], works)


def _after(start: date, count: int, of: str, works: Works) -> date:
    """Return the last day of `count` days, working days, weeks or months from `start`."""
    return last_day(start, _days(start, count, of), working=of == "ngay lam viec", works=works)


def _days(start: date, count: int, of: str) -> int:
    """Convert `count` days, weeks or months from `start` into days."""
    if of == "thang":
        first, last = _months(start.year, start.month + count, 1)
        return (min(first + (start.day - 1) * DAY, last) - start).days
    return count * 7 if of == "tuan" else count


def _relative(match: re.Match[str], since: date, works: Works) -> tuple[date | None, int]:
    """Work out a deadline such as "10 ngày kể từ ngày ký", counted from a full date or `since`.

    Return the day, or None if it counts from anything else, and the offset at which its words end.
    """
    # Without marks "sau mười" (after ten) is "sáu mươi" (sixty).
    count = None if match["count"].startswith("sau") else parse_numeral(match["count"])
    of, way = match["of"], match["way"]
    dated = _FULL_DATE.match(match["event"])
    event = dated or (None if way == "truoc" else _OWN_DATE.match(match["event"]))
    start = extract_times(dated[0]).on() if dated else since
    if not (event and start and count) or of == "gio" or way in ("dau", "cuoi", "khi"):
        return None, match.end()
    end = match.start("event") + event.end()
    if way != "truoc":
        return _after(start, count, of, works), end
    if of == "ngay lam viec":
        return last_day_before(start, count, working=True, works=works), end
    return start + _days(start, -count, of) * DAY, end


def _months(year: int, month: int, count: int) -> Span:
    """Return the first and last day of `count` months. A month above 12 lies in a later year."""
    first, last = (divmod(year * 12 + month - 1 + more, 12) for more in (0, count - 1))
    length = monthrange(last[0], last[1] + 1)[1]
    return date(first[0], first[1] + 1, 1), date(last[0], last[1] + 1, length)


def _day(match: re.Match[str], year: int, since: date) -> Span:
    day = date(year, int(match["month"]), int(match["day"]))
    return day, day


def _month(match: re.Match[str], year: int, since: date) -> Span:
    return _months(year, int(match["month"]), 1)


def _quarter(match: re.Match[str], year: int, since: date) -> Span:
    return _months(year, 3 * (parse_numeral(match["quarter"]) or 1) - 2, 3)


def _year(match: re.Match[str], year: int, since: date) -> Span:
    """Return the span of a year or its first half.

    "Giữa năm" is one day, which "trước" includes.
    """
    if match["half"] == "giua ":
        return date(year, 6, 30), date(year, 6, 30)
    return _months(year, 1, 6 if "dau" in (match["half"] or "") else 12)


def _near(match: re.Match[str], year: int, since: date) -> Span:
    """Return the span of this or the next week, month, quarter or year. A week ends on Friday."""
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
