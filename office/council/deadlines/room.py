"""Compares a session's `days_off` with the calendar.

The live room replays its journal without the office's database, so it keeps a list of its own.

By default it counts by the national calendar, and so lacks the days that the council has entered in
the office.
"""

import logging
from datetime import date
from typing import NamedTuple

from sqlalchemy.exc import SQLAlchemyError

from hub.clock import localtime
from hub.meeting.rules.day_count import is_day_off
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import DAY, Works, is_weekend, stretch

AHEAD = 183 * DAY  # until the next regular session
log = logging.getLogger(__name__)


class Comparison(NamedTuple):
    """The days ahead on which the two differ, each list as the setting writes it."""

    missing: str  # off by the calendar only
    extra: str  # off by the session only
    worked: str  # Saturdays and Sundays, which the setting cannot make working days
    offered: str  # the calendar's days off of this year and the next


def compare(works: Works, days_off: str, today: date) -> Comparison:
    ahead = stretch(today, today + AHEAD)
    differing = [day for day in ahead if works(day) == is_day_off(day, days_off)]
    both_years = stretch(date(today.year, 1, 1), date(today.year + 1, 12, 31))
    return Comparison(
        missing=_listed([day for day in differing if not works(day)]),
        extra=_listed([day for day in differing if works(day) and not is_weekend(day)]),
        worked=_listed([day for day in differing if is_weekend(day)]),
        offered=_listed([day for day in both_years if not (works(day) or is_weekend(day))]),
    )


def compare_days_off(request: PageRequest, days_off: str) -> Comparison | None:
    """Compare a session's days off with the calendar.

    Return None if the office's database is away: the session's settings must open all the same.
    """
    try:
        deadlines = load_deadlines(request.db)
    except SQLAlchemyError:
        log.warning("the calendar of working days could not be read")
        return None
    return compare(deadlines.works, days_off, localtime(request.now).date())


def _listed(days: list[date]) -> str:
    return " ".join(map(date.isoformat, days))
