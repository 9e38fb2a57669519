"""Understands what other systems write: moments, positions, states, kinds and personal data."""

from __future__ import annotations

import re
from datetime import date, datetime, time, timedelta
from enum import StrEnum, auto
from typing import TYPE_CHECKING

from hub.meeting.rules.day_count import HALL_ZONE
from office.feedback.receiving import KINDS
from office.kit.tables.cells import as_date
from office.kit.tables.words import first_said

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.feedback.rules import Point


class Standing(StrEnum):
    """All that another system's state can tell."""

    NEW = auto()
    OPEN = auto()
    CLOSED = auto()
    DECLINED = auto()
    REJECTED = auto()


# The first that fits counts: "chưa hoàn thành" is not "hoàn thành".
_STANDINGS = {
    "rejected": "từ chối|không (thuộc|tiếp nhận|hợp lệ)|ngoài phạm vi|trùng|hủy|spam|tin rác"
    "|rejected|invalid|duplicate|cancell?ed|out of scope",
    "declined": "không (xử lý|giải quyết|làm)|declined|will not|won t|wontfix",
    "new": "^mới|(chờ|chưa) (tiếp nhận|duyệt|phân)|^(new|submitted|received)",
    "open": "chưa|đang|chờ|mở|một phần|^(quá|trễ|trong) hạn|đã (chuyển|giao|phân|tiếp nhận)"
    "|not|open|reopened|progress|pending|assigned|acknowledged|overdue|being handled",
    "closed": "xong|hoàn (thành|tất)|đã (xử lý|giải quyết|trả lời|khắc phục|công khai)|đóng"
    "|kết thúc|closed|resolved|completed?|fixed|done",
}
_KINDS = {
    "other": "^(lĩnh vực )?khác$|^others?$|^something else$",
    "power": "điện(?! thoại| tử)|chiếu sáng|đèn|power|(street)?light(s|ing)?",
    "waste": "rác|môi trường|ô nhiễm|vệ sinh|waste|trash|garbage|litter|pollution|dumping",
    "water": "(?<!nhà )nước|ngập|water|flood(ing)?",
    "land": "đất|xây dựng|lấn chiếm|trật tự đô thị|land|building|construction",
    "road": "giao thông|đường|cầu|cống|ổ gà|vỉa hè|roads?|streets?|potholes?|sidewalks?|traffic",
}
_YEARS = range(1990, 2101)
_EXCEL_DAY_0 = datetime(1899, 12, 30, tzinfo=HALL_ZONE)
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_CLOCK = re.compile(
    r"(?<![\d/.-])(\d\d?)\s?(?::|h|giờ)\s?(\d\d)?(?::\d\d(?:\.\d+)?)?(?![\d/.-]|:)\s?(am|pm|sa|ch)?"
)
_ZONE = re.compile(r"\s(?:gmt|utc|(?:gmt|utc)?([+-])(\d\d):?(\d\d))$")
_THREE = re.compile(r"(\d\d?)[/.-](\d\d?)[/.-](\d{4}|\d\d)\b")
_DEGREES = re.compile(r"-?\d{1,3}(?:[.,]\d+)?")
_NORTH, _EAST = (6, 24), (102, 118)  # with Hoàng Sa and Trường Sa


def standing_in(typed: str) -> Standing | None:
    found = first_said(_STANDINGS, typed)
    return Standing(found) if found else None


def kind_in(typed: str) -> str | None:
    return typed if typed in KINDS else first_said(_KINDS, typed)


def has_month_first(texts: Iterable[str]) -> bool:
    """A file is American only if one of its days can be nothing else, and none says otherwise."""
    pairs = [(int(it[1]), int(it[2])) for text in texts if (it := _THREE.match(text))]
    return any(second > 12 for _, second in pairs) and all(first <= 12 for first, _ in pairs)


def moment_in(value: object, *, month_first: bool = False) -> datetime | None:
    """Return a moment in the hall's time; one without a zone is meant so."""
    try:
        found = _moment(value, month_first)
        found = found.astimezone(HALL_ZONE) if found.tzinfo else found.replace(tzinfo=HALL_ZONE)
    except (ValueError, OverflowError):
        return None
    return found if found.year in _YEARS else None


def _moment(value: object, month_first: bool) -> datetime:
    typed = str(value).strip()
    if re.fullmatch(r"[0-9]{5}(\.[0-9]+)?", typed):
        return _EXCEL_DAY_0 + timedelta(seconds=round(float(typed) * 86_400))
    if re.fullmatch(r"[0-9]{10}([0-9]{3})?(\.[0-9]+)?", typed):
        return datetime.fromtimestamp(int(typed[:10]), HALL_ZONE)
    try:
        return datetime.fromisoformat(re.sub(r"^(\d{4})[/.](\d\d)[/.]", r"\1-\2-", typed))
    except ValueError:
        return _spoken(typed.lower()[:100], month_first)


def _spoken(typed: str, month_first: bool) -> datetime:
    zone = _ZONE.search(typed)
    typed = _ZONE.sub("", typed)
    clock = _CLOCK.search(typed)
    hour = int(clock[1]) if clock else 0
    if clock and clock[3]:
        hour = hour % 12 + 12 * (clock[3] in ("pm", "ch"))
    day = _day(_CLOCK.sub(" ", typed).strip(" ,-"), month_first)
    found = datetime.combine(day, time(hour, int(clock[2] or 0) if clock else 0))
    offset = f"{zone[1] or '+'}{zone[2] or '00'}:{zone[3] or '00'}" if zone else ""
    return datetime.fromisoformat(f"{found.isoformat()}{offset}")


def _day(typed: str, month_first: bool) -> date:
    numbers = re.findall("[0-9]+", typed)
    named = next((at for at, it in enumerate(_MONTHS, 1) if re.search(rf"\b{it}", typed)), 0)
    if named and len(numbers) == 2:
        typed = f"{numbers[0]}/{named}/{numbers[1]}"
    elif month_first:
        typed = _THREE.sub(r"\2/\1/\3", typed)
    day = as_date(re.sub(r"^(\d{4})[/.](\d\d?)[/.]", r"\1-\2-", typed))[0]
    if day is None:
        raise ValueError(typed)
    return day


def position_in(lat: str, lon: str) -> tuple[Point | None, str]:
    """Return the position, also of one cell with both numbers, and what was wrong with it."""
    numbers = [float(it.replace(",", ".")) for it in _DEGREES.findall(f"{lat} {lon}")]
    if len(numbers) != 2:
        return None, "position_unreadable" if lat or lon else ""
    if not all(numbers):
        return None, "position_zero"
    for (north, east), fault in ((numbers, ""), (numbers[::-1], "position_swapped")):
        if _NORTH[0] <= north <= _NORTH[1] and _EAST[0] <= east <= _EAST[1]:
            return (north, east), fault
    return None, "position_abroad"
