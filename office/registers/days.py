"""Keeps a wrong clock out of the registers, where a date cannot be taken back."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.meeting.sitting.hours import FIRST_DAY
from office.kit.tables.cells import written
from office.registers.tables import years

if TYPE_CHECKING:
    from sqlalchemy import Connection

# A register that was written in so lately goes on into January by itself.
TURN_OF_YEAR = timedelta(days=45)
UNOPENED = "registers.year_unopened"


def doubt_about(
    connection: Connection, today: date, *, last: date | None, latest: date | None
) -> Refused | None:
    """Say why the clock is not believed; `last` is the series' last day, `latest` the book's."""
    if today < hall_time(FIRST_DAY).date():
        return Refused("registers.clock_flat", day=written(today))
    if last and today < last:
        return Refused("registers.clock_behind", day=written(today), last=written(last))
    leaps = latest and today.year > latest.year and today - latest > TURN_OF_YEAR
    if leaps and not connection.scalar(select(years.c.id).filter_by(id=today.year)):
        return Refused(UNOPENED, day=written(today), last=written(latest), year=today.year)
    return None
