"""Extracts dates, parts of the day, times and durations from free text."""

import re
import unicodedata
from datetime import date, time

from msgspec import Struct

from office.kit.tabular.words import first_matching_key, parse_numeral

_PARTS = {"sáng": "sáng(?! kiến)", "chiều": "chiều", "tối": "tối(?! đa)"}
_DAYS = (
    r"(?P<y>\d{4})-(?P<m>\d\d?)-(?P<d>\d\d?)",
    r"(?<![/.])(?P<y>(?:19|20)\d\d) ?(?P<by>[/.]) ?(?P<m>\d\d?) ?(?P=by) ?(?P<d>\d\d?)",
    r"(?P<d>\d\d?)\s*th[aá]ng\s*(?P<m>\d\d?)(?:[\s,/]*(?:n[aă]m\s*)?(?P<y>\d{4}))?",
    r"(?P<d>\d\d?)\s?/\s?(?P<m>\d\d?)(?:\s?/\s?(?P<y>\d{4}|\d\d))?",
    r"(?P<d>\d\d?)(?P<by>[._-])(?P<m>\d\d?)(?P=by)(?P<y>\d{4}|\d\d)",
    # Without a year `9.7` could be an hour; only a word before it makes it a day.
    r"ng[aà]y\s*(?P<d>\d\d?)[._-](?P<m>\d\d?)(?P<y>)",
    r"(?:(?<=s[aá]ng )|(?<=chi[eề]u ))(?P<d>\d\d?)[._-](?P<m>0?[1-9]|1[0-2])(?P<y>)(?!\s?[hg])",
)
_DAY = tuple(re.compile(rf"(?<!\d){form}(?!\d)", re.I) for form in _DAYS)
HOUR = re.compile(
    r"(?<![\d/])(\d\d?)\s?(?:[:.,](\d\d)(?::\d\d)?h?|(?:giờ|gio|h|g)(?![^\W\d])\s?(\d\d?)?)(?!\d)"
    r"\s?(?:phút|ph?\b|['’\u2032])?\s?(ch\b|pm\b)?",
    re.I,
)
_MINUTES = re.compile(r"(?<!\d)(\d{1,3})\s?(?:ph[uú]t|ph?\b|['’\u2032])", re.I)
_RAISED_TIME = re.compile(r"(?<=\d)[ʰᵍhg](?:[⁰¹²³⁴⁵][⁰¹²³⁴-⁹])?")
NOON = 12
LUNAR_DAY = (0, 0, 0)  # a date is given, but not a Gregorian one
_NUMBER = r"(?:\d\d?|mười(?: một| hai)?|một|hai|ba|bốn|tư|năm|sáu|bảy|tám|chín)"
_MONTH_AND_YEAR = rf"(?:(?: ?[/.-] ?| th[aá]ng ){_NUMBER})?(?:(?: ?[/.-] ?|,? n[aă]m )\d{{2,4}})?"
_LUNAR_MARK = r"(?:[aâ]m l[iị]ch|l[iị]ch [aâ]m|lịch ta|nông lịch|[aâ]\.?l)\b"
_LUNAR_YEAR = (
    "(?:giáp|ất|bính|đinh|mậu|kỷ|canh|tân|nhâm|quý) "
    "(?:tý|sửu|dần|mão|thìn|tỵ|ngọ|mùi|thân|dậu|tuất|hợi)"
)
# "Mùng 5/1" and "tháng Giêng" are used for both calendars, so they are ambiguous too.
LUNAR_DATE = re.compile(
    rf"\b(?:(?:th[aá]ng )?(?:\d{{4}}(?:-\d\d-\d\d)?|{_NUMBER}){_MONTH_AND_YEAR}"
    r"(?: năm(?: nay| sau| tới)?)?[ ,(/-]*"
    rf"(?:(?:tính )?(?:theo )?(?:ngày )?{_LUNAR_MARK}(?!:? \d\d?/\d\d?(?![\d/]))\)?"
    rf"|(?:ngày )?âm\b(?! lịch| thanh)|(?:năm )?{_LUNAR_YEAR}\b)"
    rf"|{_LUNAR_MARK}[:,]? (?:ngày )?\d\d?{_MONTH_AND_YEAR}"
    rf"|(?:m[ùồ]ng|(?<!chao )mung) (?>{_NUMBER}{_MONTH_AND_YEAR})(?![ (]*(?:dương|dl))(?: tết)?"
    rf"|(?:\d\d? )?th[aá]ng (?:gi[eê]ng|ch[aạ]p)\b|rằm\b{_MONTH_AND_YEAR}|(?<!/)\d\d? t[eế]t\b)",
    re.I,
)


class ExtractedTimes(Struct, frozen=True, kw_only=True):
    """The times in a text. `day` is (day, month, year) as written, with 0 for a missing year."""

    day: tuple[int, int, int] | None = None
    part: str = ""
    hours: tuple[time, ...] = ()
    minutes: int | None = None

    def on(self, year: int = 0) -> date | None:
        """Return the date, with `year` as the default year, or None if it is invalid."""
        day, month, stated_year = self.day or (0, 0, 0)
        try:
            return date(stated_year or year, month, day)
        except ValueError:
            return None


def extract_times(text: str) -> ExtractedTimes:
    day, rest = _take_day(in_figures(text))
    rest = re.sub(r"^(\d\d?)(?=\s?[-–]\s?\d\d?\s?[hg])", r"\1h", rest)  # `8-9h`
    hours = filter(None, map(_hour, HOUR.finditer(rest)))
    length = _MINUTES.search(HOUR.sub(" ", rest))
    return ExtractedTimes(
        day=day,
        part=first_matching_key(_PARTS, text) or "",
        hours=tuple(hours),
        minutes=int(length[1]) if length else None,
    )


def in_figures(text: str) -> str:
    """Rewrite `tháng Tư`, `8 giờ rưỡi` and `7ʰ³⁰` in plain digits."""
    text = _RAISED_TIME.sub(lambda match: unicodedata.normalize("NFKC", match[0]), text)
    text = re.sub(r"(?<![\d/])1/2 ngày", "nửa ngày", text)
    month = r"(?i)(?<=tháng )(mười( một| hai)?|một|hai|ba|tư|năm(?! \d)|sáu|bảy|tám|chín)\b"
    return re.sub(month, lambda match: str(parse_numeral(match[0])), text).replace("rưỡi", "30")


def _take_day(text: str) -> tuple[tuple[int, int, int] | None, str]:
    text, lunar = LUNAR_DATE.subn(" ", text)
    for form in _DAY:
        if match := form.search(text):
            year = int(match["y"] or 0)
            year += 2000 if 0 < year < 100 else 0
            return (int(match["d"]), int(match["m"]), year), form.sub(" ", text)
    return LUNAR_DAY if lunar else None, text


def _hour(match: re.Match[str]) -> time | None:
    """Return the time of an `HOUR` match, or None if it is invalid. Group 4 means afternoon."""
    hour = int(match[1])
    minute = int(match[2] or match[3] or 0)
    hour += NOON if match[4] and hour < NOON else 0
    return time(hour, minute) if hour < 24 and minute < 60 else None


def split_hours(text: str) -> tuple[str, str]:
    """Return the hours that a line begins with, and the rest: `7h30 - 7h40: Chào cờ`."""
    span = rf"(?:từ |đúng |lúc )?{HOUR.pattern}(?:\s*(?:[-–—÷→]>?|đến)\s*{HOUR.pattern})?"
    match = re.match(span, text, re.I)
    return (match[0].strip(), text[match.end() :].lstrip(":-–,. ")) if match else ("", text)


def minutes_between(start: time, end: time) -> int:
    return (end.hour - start.hour) * 60 + end.minute - start.minute
