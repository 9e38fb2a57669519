"""Converts numbers, dates and times as spreadsheets store them."""

import math
import re
from datetime import datetime, time, timedelta
from enum import Enum, auto
from functools import lru_cache

from office.kit.tabular.grid import Moment, Value

_DAY = 86_400
_EPOCH = datetime(1899, 12, 30)
_EPOCH_1904 = datetime(1904, 1, 1)
_LAST_DAY = (datetime.max - _EPOCH_1904).days
_BUILT_IN_DAYS = {*range(14, 18), 22, *range(27, 32), 36, *range(50, 59)}
_BUILT_IN_HOURS = {*range(18, 22), *range(32, 36), 45, 47}
_BUILT_IN_CODES = {9: "0%", 10: "0.00%", 17: "mmm-yy", 46: "[h]:mm:ss"}
_LITERAL = re.compile(r'"[^"]*"|[\\_*].|\[(?![hms]+\])[^\]\[]*\]')
_LENGTH = re.compile(r"(-?)P(?:(\d+)D)?T?(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?")


class NumberFormat(Enum):
    NUMBER = auto()
    MOMENT = auto()
    LENGTH = auto()
    MONTH = auto()
    YEAR = auto()
    PERCENTAGE = auto()
    PERCENT_SIGN = auto()  # after the number as it is


_NOT_DAYS = (NumberFormat.NUMBER, NumberFormat.PERCENTAGE, NumberFormat.PERCENT_SIGN)


@lru_cache(maxsize=512)
def classify_format(number: int, code: str | None) -> NumberFormat:
    """Return the kind of an Excel format; a built-in one has only its number."""
    code = _BUILT_IN_CODES.get(number) if code is None else code
    if code is None:
        return (
            NumberFormat.MOMENT
            if number in _BUILT_IN_DAYS | _BUILT_IN_HOURS
            else NumberFormat.NUMBER
        )
    has_percent_sign = "%" in code.partition(";")[0]
    code = _LITERAL.sub("", code.lower()).partition(";")[0]
    if has_percent_sign:
        return NumberFormat.PERCENTAGE if "%" in code else NumberFormat.PERCENT_SIGN
    if re.search("yy|mmm", code) and not re.search("[dhs]", code):
        return NumberFormat.MONTH if "m" in code else NumberFormat.YEAR
    if "[" in code:
        return NumberFormat.LENGTH
    return NumberFormat.MOMENT if re.search("[dmyhs]", code) else NumberFormat.NUMBER


def number_of(number: float) -> Value:
    """Return a stored number as Excel shows it: to 15 digits, and as an integer if it is whole."""
    if not math.isfinite(number):
        return "#NUM!"
    # Excel shows 15 digits; anything beyond is rounding error.
    number = float(f"{number:.15g}")
    return int(number) if number.is_integer() and abs(number) < 2**53 else number


def as_shown(value: Value, number_format: NumberFormat) -> Value:
    """Return the text of a month, a year or a percentage, and any other value as it is.

    A percentage is not rounded, so that 99.6% does not pass for finished.
    """
    if isinstance(value, Moment) and value.day:
        if number_format is NumberFormat.MONTH:
            return f"{value.day:%m/%Y}"
        if number_format is NumberFormat.YEAR:
            return str(value.day.year)
    elif isinstance(value, int | float) and not isinstance(value, bool):
        if number_format is NumberFormat.PERCENTAGE:
            return f"{number_of(value * 100.0)}%"
        if number_format is NumberFormat.PERCENT_SIGN:
            return f"{value}%"
    return value


def serial_value(number: float, number_format: NumberFormat, *, since_1904: bool) -> Value:
    """Convert an Excel serial number. Dates and durations are counted in days."""
    if number_format in _NOT_DAYS or not 0 <= number < _LAST_DAY:
        return as_shown(number_of(number), number_format)
    seconds = round(number * _DAY)
    if number_format is NumberFormat.LENGTH or seconds < _DAY:
        return _length(seconds)
    moment = _moment((_EPOCH_1904 if since_1904 else _EPOCH) + timedelta(seconds=seconds))
    return as_shown(moment, number_format)


def iso_value(text: str) -> Value:
    """Parse an ISO 8601 date, time or duration. Anything else stays text."""
    try:
        if match := _LENGTH.fullmatch(text):
            days, hours, minutes, seconds = map(float, match.groups("0")[1:])
            length = round(days * _DAY + hours * 3600 + minutes * 60 + seconds)
            return number_of(-length / _DAY) if match[1] else _length(length)
        dated = text if "-" in text[:5] else f"{_EPOCH.date()}T{text.removeprefix('T')}"
        rounded = datetime.fromisoformat(dated) + timedelta(seconds=0.5)
        return _moment(rounded.replace(microsecond=0))
    except ValueError, OverflowError:
        return text


def _length(seconds: int) -> Value:
    """Return a duration as a time of day if it is under 24 hours, or else as text like `26:30`."""
    if seconds < _DAY:
        return _moment(_EPOCH + timedelta(seconds=seconds))
    return f"{seconds // 3600}:{seconds // 60 % 60:02}"


def _moment(when: datetime) -> Moment:
    if when.year == _EPOCH.year:  # spreadsheets store a bare time on this date
        return Moment(hour=when.time())
    return Moment(when.date(), None if when.time() == time() else when.time())
