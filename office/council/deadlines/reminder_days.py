"""Reads and applies the days on which bodies are reminded.

A step is a number of days after a deadline, or before it if negative.

`works` says whether a day is a working day.
"""

import re
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from office.council.deadlines.rules import Works, reminder_day
from office.kit.forms import Field, Invalid

MOST_STEPS, FURTHEST_STEP = 10, 365
FILLERS = ("ngày", "và", "day", "days", "and")


class DaysField(Field):
    def parse(self, raw_value: str) -> str:
        if days_in(raw_value) is None:
            raise Invalid(self, "deadlines.reminder_days_unreadable")
        return ", ".join(
            dict.fromkeys(str(int(entry)) for entry in re.findall("[0-9]+", raw_value))
        )


def days_in(raw_value: str) -> list[int] | None:
    """Return the numbers in `5, 1`; None if they are no days for reminders."""
    words = [entry for entry in re.findall(r"[^\s,;]+", raw_value.lower()) if entry not in FILLERS]
    if not all(re.fullmatch("[0-9]{1,3}", word) for word in words):
        return None
    days = sorted(set(map(int, words)))
    return days if len(days) <= MOST_STEPS and max(days, default=0) <= FURTHEST_STEP else None


def steps_of(chosen: Mapping[Any, Any]) -> list[int]:
    """Return the steps of the days typed as `before` and `after`, in their order."""
    before, after = (days_in(chosen[name]) or [] for name in ("before", "after"))
    return sorted({*(-day for day in before), *after})


def step_due(
    steps: Iterable[int],
    due: date,
    told_on: date,
    today: date,
    works: Works,
    last: int | None = None,
) -> int | None:
    """Return the step whose reminder should be sent today, or None.

    It is the latest step whose day has come, is after `told_on` (when the body got the work), and
    follows `last` (the latest already sent for this deadline). Missed steps are not made up. No
    step is due on a day off.
    """
    if not works(today):
        return None
    left = sorted((step for step in steps if last is None or step > last), reverse=True)
    return next((step for step in left if told_on < reminder_day(due, step, works) <= today), None)
