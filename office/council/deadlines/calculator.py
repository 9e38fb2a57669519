"""Calculates every deadline, and describes how it was counted."""

from collections.abc import Callable
from copy import copy
from datetime import date
from functools import lru_cache
from typing import TYPE_CHECKING

from sqlalchemy import Connection, Select, Table, select

from db.reader import read_once
from hub.catalogue import text
from hub.meeting.rules.national_calendar import added_holidays, packaged_holidays
from office.council.deadlines.defaults import BEFORE_UPGRADE, USUAL
from office.council.deadlines.rules import Due, Rule, last_day, last_day_before, rule_on
from office.council.deadlines.tables import days, rules, upgrades
from office.kit.council.cached_sql import cached_sql
from office.kit.database.tables import changed_rows
from office.kit.formats import format_weekday

if TYPE_CHECKING:
    from holidays import HolidayBase

ANY_OTHER_YEAR = 0
# The `holidays` package has this year's days as a summary of Notice 11483/TB-BNV gives them.
LAST_CHECKED_YEAR = 2027

_RULES = select(rules).order_by(rules.c.id)
_DAYS = select(days)
_UPGRADED_ON = select(upgrades.c.day)


class Deadlines:
    """The time limits and the calendar of working days. Load them once for many deadlines."""

    def __init__(self, connection: Connection | None) -> None:
        """Load the council's entries. Without a connection, use only the defaults."""
        entered = connection.execute(_RULES) if connection else ()
        own = (
            Rule(row.code, row.days, row.working, row.basis, row.first_day, entered=True)
            for row in entered
        )
        self.rules = (*USUAL, *own)
        changed = connection.execute(_DAYS) if connection else ()
        self._days = {row.day: bool(row.works) for row in changed}
        upgraded = connection.scalar(_UPGRADED_ON) if connection else None
        self.upgraded_on: date = upgraded or date.min
        self._calendar: Callable[[int], HolidayBase] = national

    def before_upgrade(self) -> Deadlines:
        """Return the former defaults and calendar, for a deadline that was running by then."""
        former = copy(self)
        former.rules = (*BEFORE_UPGRADE, *(rule for rule in self.rules if rule.entered))
        former._calendar = packaged_holidays
        return former

    def as_on(self, day: date) -> Deadlines:
        """Return the rules and calendar that applied on a day, before or after the upgrade."""
        return self.before_upgrade() if day < self.upgraded_on else self

    def works(self, day: date) -> bool:
        if day in self._days:
            return self._days[day]
        return self._calendar(day.year).is_working_day(day)

    def is_entered(self, day: date) -> bool:
        """Return whether the council has itself made a day a working day or a day off."""
        return day in self._days

    def due(self, code: str, start: date) -> Due:
        """Return the deadline of the limit `code` when it starts on a day."""
        return self.by(rule_on(self.rules, code, start), start)

    def before(self, code: str, event: date) -> Due:
        """Return the last day for giving the advance notice of an event that `code` requires."""
        rule = rule_on(self.rules, code, event)
        return Due(last_day_before(event, rule.days, working=rule.working, works=self.works), rule)

    def by(self, rule: Rule, start: date) -> Due:
        works = self.as_on(start).works
        return Due(last_day(start, rule.days, working=rule.working, works=works), rule)


def entered_before_upgrade(connection: Connection, table: Table) -> set[int]:
    """Return the ids of the rows that were there under the former defaults."""
    return set(map(int, connection.scalars(_before_upgrade(table))))


@cached_sql
def _before_upgrade(table: Table) -> Select[str]:
    earlier = changed_rows.c.change <= select(upgrades.c.last_change).scalar_subquery()
    return select(changed_rows.c.row_id).where(changed_rows.c.table_name == table.name, earlier)


@lru_cache(maxsize=64)
def national(year: int, language: str = "vi") -> HolidayBase:
    """Return a year's holidays, with the swapped days that were announced before this release."""
    calendar = packaged_holidays.__wrapped__(year, language)
    holiday = text(language, "deadlines.new_holiday")
    names = holiday, text(language, "deadlines.in_lieu", name=holiday)
    for day, name in zip(added_holidays(year), names, strict=False):
        calendar[day] = name
    return calendar


def has_announced_swaps(year: int) -> bool:
    """Return whether this release knows which days the government swaps in a year."""
    packaged = getattr(national(year), "special_public_holidays", ())
    return year <= LAST_CHECKED_YEAR or any(year <= known for known in packaged)


def describe_deadline(language: str, due: Due) -> str:
    """Return a deadline with its count: `5 ngày làm việc, hết Thứ Tư 2/12/2026`."""
    key = "deadlines.told_working" if due.rule.working else "deadlines.told_calendar"
    return text(
        language, key, count=due.rule.days, day=format_weekday(language, due.day, ANY_OTHER_YEAR)
    )


def load_deadlines(connection: Connection) -> Deadlines:
    """Return the council's deadlines. A request reads them once."""
    return read_once(connection, Deadlines, rules, days, upgrades)
