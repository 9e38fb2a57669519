"""Reads a time as people type it: `10:42`, `10h42`, `3 giờ chiều 9/12`, or a day: `25.12`."""

from __future__ import annotations

import re
import unicodedata
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.tables.times import NOON, When, when_in

if TYPE_CHECKING:
    from collections.abc import Sequence

    from office.record.replay.shapes import Block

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


def hour_typed(typed: str, sittings: Sequence[Block], shown: date, today: date) -> int:
    """Return the hour that is meant. Without a day, a sitting at that time wins over `shown`."""
    typed = unicodedata.normalize("NFC", typed).strip()[:LONGEST]
    with suppress(ValueError):
        if "T" in typed:  # as links write it
            exact = datetime.fromisoformat(typed)
            return _micros(exact if exact.tzinfo else exact.replace(tzinfo=HALL_ZONE))
    when = _when(typed, today)
    if when.day is None:
        when = _when(_with_slash(typed, _days(when, sittings, shown)), today)
    days = _days(when, sittings, shown)
    # Figures that were not understood, as in `25:70 8/12`, must not pass for a day alone.
    if not days or not (when.hours or (when.day and not re.search(r"\d ?[:hg] ?\d", typed))):
        raise Refused("replay.unreadable", typed=typed)
    if not when.hours:
        return _start_of(days[0], when.part, sittings)
    clock = _clock(when, typed)
    clocks = [clock]
    if not when.part and 0 < clock.hour < NOON and not _MORNING.search(typed):
        clocks.append(clock.replace(hour=clock.hour + NOON))  # people say `3:15` for 15:15
    hours = [_micros(datetime.combine(day, one, HALL_ZONE)) for one in clocks for day in days]
    sat = (at for at in hours for one in sittings if one.since - MINUTE < at <= one.until)
    return next(sat, hours[0])


def _when(typed: str, today: date) -> When:
    when = when_in(_BARE.sub(r"\1:\2", re.sub(r"\s*:\s*", ":", typed)))
    ago = next((days for said, days in _DAYS_AGO.items() if re.search(said, typed, re.I)), None)
    if when.day or ago is None:
        return when
    day = today - timedelta(days=ago)
    return replace(when, day=(day.day, day.month, day.year))


def _with_slash(typed: str, sat: Sequence[date]) -> str:
    """Write `25.12` as a day if the council sat then, or if it cannot be the hour."""
    pairs, days = list(_PAIR.finditer(typed)), {(one.day, one.month) for one in sat}
    surest_first = (
        *(one for one in pairs if not when_in(one[0]).hours),
        *(one for one in reversed(pairs) if (int(one[1]), int(one[2])) in days),
        *(one for one in reversed(pairs) if when_in(typed.replace(one[0], " ", 1)).hours),
    )
    if not surest_first:
        return typed
    day = surest_first[0]
    return f"{typed[: day.start()]}{day[1]}/{day[2]}{typed[day.end() :]}"


def _days(when: When, sittings: Sequence[Block], shown: date) -> list[date]:
    days = [shown, *(hall_time(one.since).date() for one in sittings)]
    if when.day is None:
        return days
    named = [day for year in {one.year for one in days} if (day := when.on(year))]
    return sorted(named, key=lambda day: day not in days)


def _clock(when: When, typed: str) -> time:
    said, seconds = when.hours[0], _SECONDS.search(typed)
    later = NOON if when.part in ("chiều", "tối") and said.hour < NOON else 0
    return time(said.hour + later, said.minute, int(seconds[1]) if seconds else 0)


def _start_of(day: date, part: str, sittings: Sequence[Block]) -> int:
    earliest = time(NOON if part in ("chiều", "tối") else 0)
    for one in sittings:
        begins = hall_time(one.since)
        if begins.date() == day and begins.time() >= earliest:
            return one.since
    raise Refused("replay.no_sitting", day=f"{day:%d/%m/%Y}")


def _micros(moment: datetime) -> int:
    return int(moment.timestamp()) * SECOND
