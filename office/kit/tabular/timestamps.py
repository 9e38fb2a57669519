"""Reads a date with its hour and time zone, as other systems export them."""

import re
from datetime import datetime, time, timedelta

from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.tabular.cells import EXCEL_DAY_0, as_date

_YEARS = range(1990, 2101)
_EXCEL_DAY_0 = datetime.combine(EXCEL_DAY_0, time(), HALL_ZONE)
_CLOCK = re.compile(
    r"(?<![\d/.-])(\d\d?)\s?(?::|h|giờ)\s?(\d\d)?(?::\d\d(?:\.\d+)?)?(?![\d/.-]|:)\s?(am|pm|sa|ch)?"
)
_ZONE = re.compile(r"\s(?:gmt|utc|(?:gmt|utc)?([+-])(\d\d):?(\d\d))$")


def parse_timestamp(value: object) -> datetime | None:
    """Parse a timestamp into local time. A value without a zone is taken as local."""
    try:
        moment = _parse(value)
        moment = moment.astimezone(HALL_ZONE) if moment.tzinfo else moment.replace(tzinfo=HALL_ZONE)
    except ValueError, OverflowError:
        return None
    return moment if moment.year in _YEARS else None


def _parse(value: object) -> datetime:
    """Parse a spreadsheet's day number, a Unix time, an ISO text or free text. Raise ValueError."""
    raw_value = str(value).strip()
    if re.fullmatch(r"[0-9]{5}(\.[0-9]+)?", raw_value):
        return _EXCEL_DAY_0 + timedelta(seconds=round(float(raw_value) * 86_400))
    if re.fullmatch(r"[0-9]{10}([0-9]{3})?(\.[0-9]+)?", raw_value):
        return datetime.fromtimestamp(int(raw_value[:10]), HALL_ZONE)
    try:
        return datetime.fromisoformat(re.sub(r"^(\d{4})[/.](\d\d)[/.]", r"\1-\2-", raw_value))
    except ValueError:
        return _parse_free_text(raw_value.lower()[:100])


def _parse_free_text(raw_value: str) -> datetime:
    """Parse a day-first date with an optional hour and zone. Raise ValueError if it has no date."""
    zone = _ZONE.search(raw_value)
    raw_value = _ZONE.sub("", raw_value)
    clock = _CLOCK.search(raw_value)
    hour = int(clock[1]) if clock else 0
    if clock and clock[3]:
        hour = hour % 12 + 12 * (clock[3] in ("pm", "ch"))
    day = as_date(_CLOCK.sub(" ", raw_value).strip(" ,-"))[0]
    if day is None:
        raise ValueError(raw_value)
    moment = datetime.combine(day, time(hour, int(clock[2] or 0) if clock else 0))
    offset = f"{zone[1] or '+'}{zone[2] or '00'}:{zone[3] or '00'}" if zone else ""
    return datetime.fromisoformat(f"{moment.isoformat()}{offset}")
