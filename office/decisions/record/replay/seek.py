"""Finds the wanted moment in a replayed journal, and gathers all that the page shows of it."""

from contextlib import suppress
from datetime import date

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.conditions import business_room
from office.decisions.record.replay.checkpoints import ReplayedJournal
from office.decisions.record.replay.pictures import picture_of, room_of
from office.decisions.record.replay.shapes import Moment, ReplayQuery
from office.decisions.record.replay.time_parser import parse_typed_time
from office.decisions.record.replay.timeline import Timeline, sittings_of
from office.decisions.record.replay.visibility import Visibility


def moment_on(replay: ReplayedJournal, query: ReplayQuery) -> Moment:
    """Return the wanted moment. Without an event or a time it is the last declared result."""
    visibility = Visibility(replay, query)
    number, hour = _locate(visibility, query)
    then, at = replay.meeting_at(number), replay.at_of(number) + hour - replay.hour_of(number)
    room = business_room(then, room_of(then, query))
    timeline = Timeline(visibility, room)
    return Moment(
        number=number,
        last=replay.head.number,
        at=at,
        hour=hour,
        by_hour=replay.number_at(_end_of_second(hour)) == number,
        room=room,
        picture=picture_of(visibility, then, query, at),
        rows=timeline.rows(number),
        steps=timeline.steps(number),
        scrubber=timeline.scrubber(hour),
    )


def _locate(visibility: Visibility, query: ReplayQuery) -> tuple[int, int]:
    """Return the number of the wanted event, and the wall-clock time to show."""
    replay, number = visibility.replay, query.event
    if number is None and query.typed:
        days = _day(replay, query), localtime(query.today).date()
        return _at_hour(
            replay, parse_typed_time(query.typed, sittings_of(visibility), *days), query
        )
    if number is None:
        number = Timeline(visibility, query.room).last_result() or replay.head.number
    if not 1 <= number <= replay.head.number:
        raise UserError("replay.no_event", last=replay.head.number)
    return number, replay.hour_of(number)


def _at_hour(replay: ReplayedJournal, hour: int, query: ReplayQuery) -> tuple[int, int]:
    """Return the last event up to a time, and the time to show. Refuse one outside the session."""
    number = replay.number_at(_end_of_second(hour))
    if not number:
        raise UserError(
            "replay.too_early", first=f"{localtime(replay.hour_of(1)):%H:%M:%S %d/%m/%Y}"
        )
    if hour > max(query.today, replay.hour_of(replay.head.number)):
        raise UserError("replay.not_yet")
    return number, max(hour, replay.hour_of(number))


def _day(replay: ReplayedJournal, query: ReplayQuery) -> date:
    """Return the day that the query names, or else that of the last event."""
    with suppress(ValueError):
        return date.fromisoformat(query.day)
    return localtime(replay.hour_of(replay.head.number)).date()


def _end_of_second(hour: int) -> int:
    return hour - hour % SECOND + SECOND - 1
