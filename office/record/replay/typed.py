"""Reads a time as people type it: `10:42`, `10h42`, `3 giờ chiều 9/12`, or a day alone."""

from __future__ import annotations

import re
import unicodedata
from contextlib import suppress
from datetime import date, datetime, time
from typing import TYPE_CHECKING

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


def hour_typed(typed: str, sittings: Sequence[Block], shown: date) -> int:
    """Return the hour that is meant. Without a day, a sitting at that time wins over `shown`."""
    typed = unicodedata.normalize("NFC", typed).strip()[:LONGEST]
    with suppress(ValueError):
        if "T" in typed:  # as links write it
            exact = datetime.fromisoformat(typed)
            return _micros(exact if exact.tzinfo else exact.replace(tzinfo=HALL_ZONE))
    when = when_in(_BARE.sub(r"\1:\2", typed))
    days = _days(when, sittings, shown)
    # Figures that were not understood, as in `25:70 8/12`, must not pass for a day alone.
    if not days or not (when.hours or (when.day and not re.search(r"\d ?[:hg] ?\d", typed))):
        raise Refused("replay.unreadable", typed=typed)
    if not when.hours:
        return _start_of(days[0], when.part, sittings)
    clock = _clock(when, typed)
    hours = [_micros(datetime.combine(day, clock, HALL_ZONE)) for day in days]
    sat = (at for at in hours for one in sittings if one.since - MINUTE < at <= one.until)
    return next(sat, hours[0])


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
