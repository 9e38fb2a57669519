"""The dates of a series of receptions, and the states that a visit goes through."""

from calendar import monthrange
from collections.abc import Callable, Iterator
from datetime import date, timedelta
from enum import StrEnum, auto

from hub.errors import UserError

DAY = timedelta(days=1)
LONGEST_SERIES = 366 * DAY
LONGEST_HOLIDAY = 21  # days
SATURDAY = 5


class Repeat(StrEnum):
    ONCE = auto()
    WEEKLY = auto()
    MONTHLY_DATE = auto()  # the 15th
    MONTHLY_WEEKDAY = auto()  # the second Tuesday


class State(StrEnum):
    WAITING = auto()
    CALLED = auto()
    ABSENT = auto()
    DONE = auto()


class Result(StrEnum):
    """How a visit ends. No result decides the matter: that is for the competent body."""

    GUIDED = auto()
    TAKEN = auto()
    TRANSFERRED = auto()


class Consent(StrEnum):
    """Whether a visitor agrees to being received online and recorded. Silence is no consent."""

    OPEN = auto()
    GIVEN = auto()
    REFUSED = auto()


MOVES: dict[str, tuple[State, ...]] = {
    State.WAITING: (State.CALLED, State.ABSENT),
    State.CALLED: (State.DONE, State.WAITING, State.ABSENT),
    State.ABSENT: (State.CALLED,),
    State.DONE: (),
}


def require_move(state: str, to: str) -> None:
    if to not in MOVES[state]:
        raise UserError("reception.moved_on")


def require_ready(result: str, body: str, point: str, consent: str) -> None:
    """Refuse to end an online visit without consent, or a transfer that names no authority.

    `point` is the place from which the visitor joins online, and is empty if they came in person.
    """
    if point and consent != Consent.GIVEN:
        raise UserError("reception.consent_needed")
    if result == Result.TRANSFERRED and not body:
        raise UserError("reception.body_needed")


def recurring(first: date, last: date, repeat: str, works: Callable[[date], bool]) -> list[date]:
    """Return the days of a series. A day off gives way to the next working day.

    A single day, and a series that is meant for weekends, stay as they were asked for.
    """
    if repeat == Repeat.ONCE:
        return [first]
    asked = list(_requested_days(first, last, repeat))
    if repeat != Repeat.MONTHLY_DATE and first.weekday() >= SATURDAY:
        return asked
    return sorted({_next_working_day(day, works) for day in asked})


def _requested_days(first: date, last: date, repeat: str) -> Iterator[date]:
    for day in (first + after * DAY for after in range((last - first).days + 1)):
        length = monthrange(day.year, day.month)[1]
        # A month without a 31st has a last day; one without a fifth Monday has a last one.
        week = min((first.day - 1) // 7, (length - 1 - (day.day - 1) % 7) // 7)
        same_weekday = day.weekday() == first.weekday()
        falls: dict[str, bool] = {
            Repeat.WEEKLY: same_weekday,
            Repeat.MONTHLY_DATE: day.day == min(first.day, length),
            Repeat.MONTHLY_WEEKDAY: same_weekday and (day.day - 1) // 7 == week,
        }
        if falls[repeat]:
            yield day


def _next_working_day(day: date, works: Callable[[date], bool]) -> date:
    return next(filter(works, (day + after * DAY for after in range(LONGEST_HOLIDAY))), day)
