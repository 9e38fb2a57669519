"""Finds the rule that applied on a day, and counts its days. The start is day 0.

`works` says whether a day is a working day.
"""

from collections.abc import Callable, Iterable
from datetime import date, timedelta

from msgspec import Struct

DAY = timedelta(days=1)
Works = Callable[[date], bool]


class Rule(Struct, frozen=True):
    """A limit of calendar or `working` days, for what starts on `first_day` or later."""

    code: str
    days: int
    working: bool
    basis: str
    first_day: date = date.min
    entered: bool = False  # by the council
    unverified: bool = False


class Due(Struct, frozen=True):
    day: date
    rule: Rule


def rule_on(rules: Iterable[Rule], code: str, day: date) -> Rule:
    """Return the latest rule that had begun, the council's before any default.

    Of two that begin together, the later in the list counts. Before all of them, the first does.
    """
    versions = [rule for rule in rules if rule.code == code]
    begun = [rule for rule in versions if rule.first_day <= day] or versions[:1]
    return max(reversed(begun), key=lambda rule: (rule.entered, rule.first_day))


def last_day(start: date, days: int, *, working: bool, works: Works) -> date:
    """Return a limit's last day. One that would end on a day off ends on the next working day."""
    if not working:
        return _working_from(start + days * DAY, works)
    for _ in range(days):
        start = _working_from(start + DAY, works)
    return start


def last_day_before(event: date, days: int, *, working: bool, works: Works) -> date:
    """Return the last working day that still gives so many days' notice of an event."""
    for step in [1] * days if working else [days]:
        event -= step * DAY
        while not works(event):
            event -= DAY
    return event


def reminder_day(due: date, step: int, works: Works) -> date:
    """Return the working day of the reminder that comes `step` days after a deadline, or before.

    Holidays are not counted, so that Tết does not use up a week. A reminder that falls on a day
    off moves away from the deadline.
    """
    direction = DAY if step > 0 else -DAY
    day, left = due, abs(step)
    while left:
        day += direction
        if works(day) or is_weekend(day):
            left -= 1
    while not works(day):
        day += direction
    return day


def _working_from(day: date, works: Works) -> date:
    while not works(day):
        day += DAY
    return day


def stretch(first: date, last: date) -> list[date]:
    """Return the days from `first` to `last`, both included."""
    return [first + at * DAY for at in range((last - first).days + 1)]


def is_weekend(day: date) -> bool:
    return day.isoweekday() > 5
