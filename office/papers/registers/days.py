"""Keeps a wrong clock out of the registers, where a date cannot be taken back."""

from datetime import date, timedelta

from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.sitting.hours import FIRST_DAY
from office.kit.tabular.cells import format_value
from office.papers.registers.tables import years

# If a register's last entry is at most this old, it continues in a new year without confirmation.
TURN_OF_YEAR = timedelta(days=45)
UNOPENED = "registers.year_unopened"


def doubt_about(
    connection: Connection, today: date, *, last: date | None, latest: date | None
) -> UserError | None:
    """Return an error if today's date looks like a wrong clock, or else None.

    It does if it lies before `FIRST_DAY` or before `last`, the day of the last entry in this run of
    numbers. It also does if it leaps far into a new year from `latest`, the day of the whole
    register's last entry, unless a clerk has confirmed that year.
    """
    if today < localtime(FIRST_DAY).date():
        return UserError("registers.clock_flat", day=format_value(today))
    if last and today < last:
        return UserError("registers.clock_behind", day=format_value(today), last=format_value(last))
    leaps = latest and today.year > latest.year and today - latest > TURN_OF_YEAR
    if leaps and not connection.scalar(select(years.c.id).filter_by(id=today.year)):
        return UserError(
            UNOPENED, day=format_value(today), last=format_value(latest), year=today.year
        )
    return None
