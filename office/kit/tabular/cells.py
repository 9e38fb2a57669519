"""Parses cell values as text, numbers, dates, times and durations.

Each parser accepts any value and never raises. It returns the result and a problem key or None. The
result is None for an empty or unreadable cell.

A problem key names the translated message, which may be an error, a warning or only a note.
"""

import re
import unicodedata
from datetime import date, datetime, time, timedelta
from functools import lru_cache
from math import isfinite

from office.kit.tabular.times import LUNAR_DATE, extract_times
from office.kit.tabular.words import COMMON, normalize_text

ProblemKey = str | None  # the key of a problem

_CELL_ERRORS = {"#REF!", "#VALUE!", "#N/A", "#NAME?", "#DIV/0!", "#NUM!", "#NULL!", "#SPILL!"}
_EMPTY_TEXTS = {"", "-", "–", "—", "…", "..."}
EXCEL_DAY_0 = date(1899, 12, 30)
_ISO = re.compile(r"(\d{4})-(\d{1,2})-(\d{1,2})(?:[T ].*)?", re.ASCII)
_COMPACT = re.compile(r"(20\d\d)(0\d|1[0-2])(\d\d)", re.ASCII)
MONTH_NAMES = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_MONTH_NAME = re.compile(rf"\b(?:({'|'.join(MONTH_NAMES)})[a-z]*|thg ?(\d\d?))\b", re.I | re.ASCII)
_DAY_FIRST = re.compile(
    r"(?:\D*\s)?(\d{1,2})\s*[/.\-]\s*(\d{1,2})\s*[/.\-]\s*(\d{4}|\d{2})", re.ASCII
)
_CLOCK = re.compile(
    r"(\d{1,2})\s*(?::|[hg](?:iờ)?|\.)\s*(\d{2})?(?::\d{2})?\s*(?:phút|['’p])?", re.ASCII
)
_LENGTH = re.compile(
    r"(?:(\d{1,2})\s*(?:h|giờ|tiếng))?\s*(?:(\d{1,4})\s*(?:['’\u2032]|p|ph|phút)?\.?)?", re.ASCII
)
# What texts of old fonts (TCVN3, VNI) turn into; no Vietnamese word holds two of these.
_OLD_LETTERS = re.compile(r"[\u00a8µ¶·\u00b8¹»¾¼½Æ©Ç®ªÎÏ¬«åæçëîïöøûüþßÖ×ØÜÞ]")
MAX_TEXT_LENGTH = 500


@lru_cache(maxsize=8192)
def tidy(text: str) -> str:
    """Return one line in normal form C: no invisible characters, single ordinary spaces."""
    cleaned = "".join(
        " " if unicodedata.category(char) in {"Zs", "Zl", "Zp", "Cc"} else char
        for char in unicodedata.normalize(
            "NFC", text.replace("_x000D_", " ").replace("\u00d0", "Đ")
        )
        if unicodedata.category(char) not in {"Cf", "Cs", "Co", "Cn"}
    )
    return " ".join(cleaned.split())


def is_untidy(value: object) -> bool:
    if not isinstance(value, str):
        return False
    return tidy(value) != " ".join(re.split(r"[ \t\r\n]+", value.strip(" \t\r\n")))


def format_value(value: object) -> str:
    """Format a value as a clerk would type it."""
    if isinstance(value, datetime) and value.time() != time():
        return f"{value:%d/%m/%Y %H:%M}"
    if isinstance(value, date | time):
        return value.strftime("%d/%m/%Y" if isinstance(value, date) else "%H:%M")
    if isinstance(value, bool):
        return "x" if value else ""
    return tidy(str(value)) if isinstance(value, str | int | float) else ""


def abbreviate_value(value: object) -> str:
    text = tidy(str(value)) if isinstance(value, str | int | float | date | time) else "…"
    return text if len(text) <= 60 else f"{text[:59]}…"


def as_text(value: object) -> tuple[str, ProblemKey]:
    """Parse a value as one line of text, cut to `MAX_TEXT_LENGTH`."""
    if value is None:
        return "", None
    if isinstance(value, bool) or not isinstance(value, str | int | float | date | time):
        return "", "office.import.wrong_type"
    if isinstance(value, float):
        return (f"{value:g}" if isfinite(value) else ""), None
    text = tidy(value.strftime("%d/%m/%Y") if isinstance(value, date) else str(value))
    if text in _CELL_ERRORS:
        return "", "office.import.cell_error"
    if len(text) > MAX_TEXT_LENGTH:
        return f"{text[: MAX_TEXT_LENGTH - 1]}…", "office.import.too_long"
    return text, "office.import.old_letters" if len(_OLD_LETTERS.findall(text)) > 1 else None


def as_integer(value: object, *, inside: bool = False) -> tuple[int | None, ProblemKey]:
    """Return a whole number; `inside` finds the one number of a text like `Tổ số 3`."""
    if isinstance(value, float) and isfinite(value) and value == int(value):
        value = int(value)
    if isinstance(value, int) and not isinstance(value, bool):
        fits = abs(value) < 10**9
        return (value, None) if fits else (None, "office.import.number_out_of_range")
    text, problem = as_text(value)
    if problem or text in _EMPTY_TEXTS:
        return None, problem
    numbers = re.findall(r"\d+", text, re.ASCII)
    whole = re.fullmatch(r"[+-]?\d{1,9}", text, re.ASCII)
    if whole:
        return int(text), None
    if inside and isinstance(value, str) and len(numbers) == 1 and len(numbers[0]) < 10:
        return int(numbers[0]), None
    return None, "office.import.number_unreadable"


def as_date(value: object) -> tuple[date | None, ProblemKey]:
    """Parse a date from a date cell, a spreadsheet's day number or a text with the day first."""
    if isinstance(value, datetime):
        return value.date(), None
    if isinstance(value, date):
        return value, None
    if isinstance(value, int | float) and not isinstance(value, bool) and 20_000 < value < 80_000:
        return EXCEL_DAY_0 + timedelta(days=int(value)), "office.import.date_as_number"
    text, problem = as_text(value)
    if problem or text in _EMPTY_TEXTS:
        return None, problem
    if LUNAR_DATE.search(text):
        day = extract_times(text).on()  # the solar date may stand beside it
        return day, None if day else "office.import.date_lunar"
    text = _without_month_name(text)
    if match := _ISO.fullmatch(text) or _COMPACT.fullmatch(text):
        day = _date(match[1], match[2], match[3])
        return day, _date_problem(day)
    if match := _DAY_FIRST.fullmatch(text):
        year = match[3] if len(match[3]) == 4 else f"20{match[3]}"
        day = _date(year, match[2], match[1])
        return day, _date_problem(day) or "office.import.date_as_text"
    day = extract_times(text).on()
    return day, _date_problem(day)


def _without_month_name(text: str) -> str:
    """Rewrite `4-Dec-26`, `December 4, 2026` and `4 thg 12, 2026` in digits."""
    match = _MONTH_NAME.search(text)
    numbers = re.findall("[0-9]+", _MONTH_NAME.sub(" ", text))
    if not match or len(numbers) != 2:
        return text
    day, year = sorted(numbers, key=len)
    return f"{day}/{match[2] or MONTH_NAMES.index(match[1].lower()) + 1}/{year}"


def _date(year: str, month: str, day: str) -> date | None:
    try:
        return date(int(year), int(month), int(day))
    except ValueError:
        return None


def _date_problem(day: date | None) -> ProblemKey:
    return None if day else "office.import.date_unreadable"


def as_time(value: object) -> tuple[time | None, ProblemKey]:
    """Parse a time of day, to the minute."""
    if isinstance(value, datetime):
        value = value.time()
    if isinstance(value, time):
        return time(value.hour, value.minute), None
    if isinstance(value, timedelta):
        value = value / timedelta(days=1)
    if isinstance(value, float) and 0 <= value < 1:
        minutes = min(round(value * 1440), 1439)
        return time(minutes // 60, minutes % 60), None
    text, problem = as_text(value)
    if problem or text in _EMPTY_TEXTS:
        return None, problem
    match = _CLOCK.fullmatch(text.lower())
    if not match or int(match[1]) > 23 or int(match[2] or 0) > 59:
        return None, "office.import.time_unreadable"
    return time(int(match[1]), int(match[2] or 0)), None


def as_minutes(value: object) -> tuple[int | None, ProblemKey]:
    """Parse a duration in minutes. A time cell counts as hours and minutes."""
    if isinstance(value, datetime):
        value = value.time()
    if isinstance(value, time):
        value = timedelta(hours=value.hour, minutes=value.minute)
    if isinstance(value, timedelta):
        value = value // timedelta(minutes=1)
    number, problem = as_integer(value)
    if number is None and problem == "office.import.number_unreadable":
        match = _LENGTH.fullmatch(as_text(value)[0].lower())
        if not match or not (match[1] or match[2]):
            return None, "office.import.minutes_unreadable"
        number = int(match[1] or 0) * 60 + int(match[2] or 0)
        problem = None
    if number is not None and not 0 <= number <= 1440:
        return None, "office.import.minutes_unreadable"
    return number, problem


def as_year(value: object) -> tuple[int | None, ProblemKey]:
    """Parse a year of birth from a year, a month or a full date."""
    if isinstance(value, str):
        value = re.sub(r"^\d\d?/(?=\d{4}$)", "", value)
    day, problem = as_date(value)
    if day and problem != "office.import.date_as_number":
        return day.year, None
    year, problem = as_integer(value)
    if year is not None and not 1900 <= year <= 2100:
        return None, "office.import.number_out_of_range"
    return year, problem


def as_flag(value: object) -> tuple[bool, ProblemKey]:
    """Parse a yes or no, such as `x` or `không`. An empty cell is no."""
    if isinstance(value, bool):
        return value, None
    text, problem = as_text(value)
    if problem or text in _EMPTY_TEXTS:
        return False, problem
    if normalize_text(text) in {normalize_text(word) for word in COMMON.no}:
        return False, None
    yes = text in COMMON.yes or normalize_text(text) in {
        normalize_text(word) for word in COMMON.yes if normalize_text(word)
    }
    return yes, None if yes else "office.import.flag_unreadable"
