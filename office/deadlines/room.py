"""Compares a session's `days_off` with the calendar.

The live room replays its journal without the office's database, so it keeps a list of its own.
"""

from __future__ import annotations

import logging
from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy.exc import SQLAlchemyError

from hub.clock import hall_time
from hub.meeting.rules.day_count import is_day_off
from office.deadlines.counting import Deadlines
from office.deadlines.rules import DAY, Works, is_weekend, stretch

if TYPE_CHECKING:
    from hub.web.asking import Ask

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
    differing = [it for it in ahead if works(it) == is_day_off(it, days_off)]
    both_years = stretch(date(today.year, 1, 1), date(today.year + 1, 12, 31))
    return Comparison(
        missing=_listed([it for it in differing if not works(it)]),
        extra=_listed([it for it in differing if works(it) and not is_weekend(it)]),
        worked=_listed([it for it in differing if is_weekend(it)]),
        offered=_listed([it for it in both_years if not (works(it) or is_weekend(it))]),
    )


def compared(ask: Ask, days_off: str) -> Comparison | None:
    """None if the office's database is away: a session's settings must open all the same."""
    try:
        with ask.site.office.connect() as connection:
            deadlines = Deadlines(connection)
    except SQLAlchemyError:
        log.warning("the calendar of working days could not be read")
        return None
    return compare(deadlines.works, days_off, hall_time(ask.now).date())


def _listed(days: list[date]) -> str:
    return " ".join(map(date.isoformat, days))
