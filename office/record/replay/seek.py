"""Finds the moment that is sought on a reel, and tells all that the page shows of it."""

from __future__ import annotations

from contextlib import suppress
from datetime import date
from typing import TYPE_CHECKING

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.conditions import business_room
from office.record.replay.pictures import picture_of, room_of
from office.record.replay.shapes import Moment
from office.record.replay.time_parser import hour_typed
from office.record.replay.timeline import Timeline, sittings_of
from office.record.replay.visibility import Sight

if TYPE_CHECKING:
    from office.record.replay.checkpoints import Reel
    from office.record.replay.shapes import ReplayQuery


def moment_on(reel: Reel, sought: ReplayQuery) -> Moment:
    """Return the moment; without an event or a time it is the last declared result."""
    sight = Sight(reel, sought)
    number, hour = _place(sight, sought)
    then, at = reel.meeting_at(number), reel.at_of(number) + hour - reel.hour_of(number)
    room = business_room(then, room_of(then, sought))
    timeline = Timeline(sight, room)
    return Moment(
        number=number,
        last=reel.head.number,
        at=at,
        hour=hour,
        by_hour=reel.number_at(_end_of_second(hour)) == number,
        room=room,
        picture=picture_of(sight, then, sought, at),
        lines=timeline.lines(number),
        steps=timeline.steps(number),
        scrubber=timeline.scrubber(hour),
    )


def _place(sight: Sight, sought: ReplayQuery) -> tuple[int, int]:
    reel, number = sight.reel, sought.event
    if number is None and sought.typed:
        days = _day(reel, sought), localtime(sought.today).date()
        return _at_hour(reel, hour_typed(sought.typed, sittings_of(sight), *days), sought)
    if number is None:
        number = Timeline(sight, sought.room).last_result() or reel.head.number
    if not 1 <= number <= reel.head.number:
        raise UserError("replay.no_event", last=reel.head.number)
    return number, reel.hour_of(number)


def _at_hour(reel: Reel, hour: int, sought: ReplayQuery) -> tuple[int, int]:
    number = reel.number_at(_end_of_second(hour))
    if not number:
        raise UserError("replay.too_early", first=f"{localtime(reel.hour_of(1)):%H:%M:%S %d/%m/%Y}")
    if hour > max(sought.today, reel.hour_of(reel.head.number)):
        raise UserError("replay.not_yet")
    return number, max(hour, reel.hour_of(number))


def _day(reel: Reel, sought: ReplayQuery) -> date:
    with suppress(ValueError):
        return date.fromisoformat(sought.day)
    return localtime(reel.hour_of(reel.head.number)).date()


def _end_of_second(hour: int) -> int:
    return hour - hour % SECOND + SECOND - 1
