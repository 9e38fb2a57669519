"""Reads a time as people type it: `10:42`, `10h42`, `3 giờ chiều 9/12`, or a day: `25.12`.

Times are microseconds since 1970. `shown` is the day that the replay page is showing.
"""

import re
import unicodedata
from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta

from msgspec.structs import replace

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.decisions.record.replay.shapes import Block
from office.kit.tabular.times import NOON, ExtractedTimes, extract_times

LONGEST = 60
MINUTE = 60 * SECOND
_SECONDS = re.compile(r"\d:\d\d:([0-5]\d)")
_BARE = re.compile(r"^(\d\d?) ?(\d\d)$")  # `1042`, `10 42`
_PAIR = re.compile(
    r"(?<![\d.:/-])([0-2]?\d|3[01])[.-](0?[1-9]|1[0-2])(?![.:/-]?\d| ?(h|g|gi[oờ])\b)"
)
_MORNING = re.compile(r"(?<![\d:.,/hg-])0\d ?[:.,hg]|^0\d{3}$|(?<![a-z])(am|sa)\b", re.I)
_DAYS_AGO = {
    r"h[oô]m kia": 2,
    r"(h[oô]m|s[aá]ng|chi[eề]u|t[oố]i) qua|yesterday": 1,
    r"(h[oô]m|s[aá]ng|chi[eề]u|t[oố]i) nay|today": 0,
}


def parse_typed_time(raw_value: str, sittings: Sequence[Block], shown: date, today: date) -> int:
    """Return the wall-clock time that typed text means, or raise UserError.

    If it names no day, a day with a sitting at that time wins over `shown`.
    """
    raw_value = unicodedata.normalize("NFC", raw_value).strip()[:LONGEST]
    with suppress(ValueError):
        if "T" in raw_value:  # as links write it
            exact = datetime.fromisoformat(raw_value)
            return _micros(exact if exact.tzinfo else exact.replace(tzinfo=HALL_ZONE))
    when = _when(raw_value, today)
    if when.day is None:
        when = _when(_with_slash(raw_value, _days(when, sittings, shown)), today)
    days = _days(when, sittings, shown)
    # Figures that were not understood, as in `25:70 8/12`, must not pass for a day alone.
    if not days or not (when.hours or (when.day and not re.search(r"\d ?[:hg] ?\d", raw_value))):
        raise UserError("replay.unreadable", typed=raw_value)
    if not when.hours:
        return _start_of(days[0], when.part, sittings)
    clock = _clock(when, raw_value)
    clocks = [clock]
    if not when.part and 0 < clock.hour < NOON and not _MORNING.search(raw_value):
        clocks.append(clock.replace(hour=clock.hour + NOON))  # people say `3:15` for 15:15
    hours = [_micros(datetime.combine(day, entry, HALL_ZONE)) for entry in clocks for day in days]
    sat = (at for at in hours for block in sittings if block.since - MINUTE < at <= block.until)
    return next(sat, hours[0])


def _when(raw_value: str, today: date) -> ExtractedTimes:
    """Read the hours and the day in typed text, including days such as "hôm qua"."""
    when = extract_times(_BARE.sub(r"\1:\2", re.sub(r"\s*:\s*", ":", raw_value)))
    ago = next((days for text, days in _DAYS_AGO.items() if re.search(text, raw_value, re.I)), None)
    if when.day or ago is None:
        return when
    day = today - timedelta(days=ago)
    return replace(when, day=(day.day, day.month, day.year))


def _with_slash(raw_value: str, sat: Sequence[date]) -> str:
    """Return the text with a pair such as `25.12` rewritten as the date `25/12`.

    That is done if the pair cannot be a time, if it is one of the days in `sat`, or if the rest of
    the text has a time. Otherwise the text is returned unchanged.
    """
    pairs, days = list(_PAIR.finditer(raw_value)), {(element.day, element.month) for element in sat}
    surest_first = (
        *(match for match in pairs if not extract_times(match[0]).hours),
        *(match for match in reversed(pairs) if (int(match[1]), int(match[2])) in days),
        *(
            match
            for match in reversed(pairs)
            if extract_times(raw_value.replace(match[0], " ", 1)).hours
        ),
    )
    if not surest_first:
        return raw_value
    day = surest_first[0]
    return f"{raw_value[: day.start()]}{day[1]}/{day[2]}{raw_value[day.end() :]}"


def _days(when: ExtractedTimes, sittings: Sequence[Block], shown: date) -> list[date]:
    """Return the days that may be meant, the likeliest first."""
    days = [shown, *(localtime(block.since).date() for block in sittings)]
    if when.day is None:
        return days
    named = [day for year in {element.year for element in days} if (day := when.on(year))]
    return sorted(named, key=lambda day: day not in days)


def _clock(when: ExtractedTimes, raw_value: str) -> time:
    """Return the typed time of day on a 24-hour clock."""
    typed, seconds = when.hours[0], _SECONDS.search(raw_value)
    later = NOON if when.part in ("chiều", "tối") and typed.hour < NOON else 0
    return time(typed.hour + later, typed.minute, int(seconds[1]) if seconds else 0)


def _start_of(day: date, part: str, sittings: Sequence[Block]) -> int:
    """Return when a day's first sitting began; its first after noon if `part` says so."""
    earliest = time(NOON if part in ("chiều", "tối") else 0)
    for block in sittings:
        begins = localtime(block.since)
        if begins.date() == day and begins.time() >= earliest:
            return block.since
    raise UserError("replay.no_sitting", day=f"{day:%d/%m/%Y}")


def _micros(moment: datetime) -> int:
    return int(moment.timestamp()) * SECOND
