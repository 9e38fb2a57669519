"""When a deadline may be extended, which reminders count as sent, and which one escalates."""

from collections.abc import Sequence
from datetime import date, timedelta

from hub.errors import UserError

# A reminder dated further ahead than this was sent while the clock was wrong.
CLOCK_LEAP = timedelta(days=30)


def check_later(wanted: date, due: date, today: date) -> None:
    """Refuse a new deadline that is not after the present one, or that has passed."""
    if wanted <= due or wanted < today:
        raise UserError("assignments.due_not_later")


def check_extension(wanted: date, due: date, today: date, *, pending: bool) -> None:
    """Refuse a request for more time that gains none, or while another awaits its decision."""
    check_later(wanted, due, today)
    if pending:
        raise UserError("assignments.asked_already")


def counts_as_sent(step_day: date, sent_on: date | None, today: date) -> bool:
    """Return whether a stored reminder counts as sent, so that its step and earlier ones are done.

    `step_day` is the day for which it was scheduled. It does not count before that day, so a clock
    that ran ahead suppresses no earlier step. From that day on it does, so a clock that is set back
    repeats none, unless `sent_on` is more than `CLOCK_LEAP` ahead. Older petition reminders have no
    `sent_on`.
    """
    return step_day <= today and (sent_on or today) <= today + CLOCK_LEAP


def escalates(step: int, steps: Sequence[int]) -> bool:
    return step > 0 and step == max(steps)


def is_pressing(due: date | None, today: date) -> bool:
    """Return whether tomorrow morning's mail would come on the last day, or after it."""
    return due is not None and (due - today).days <= 1
