"""The life line of a task, and which decision about it comes first."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from itertools import pairwise
from typing import Any, NamedTuple

from office.tasks.rules import ENDING, OPEN, ExtensionState, Source, Status, amount_in_doubt

Record = Mapping[Any, Any]
SHARES = 10  # into which the line's width is divided
DAYS_TO_REDATE = 7
# The council itself heard or set these deadlines, so moving one is proposed to its leaders.
OF_THE_COUNCIL = (Source.RESOLUTION, Source.PROMISE, Source.CONCLUSION)


class Stretch(NamedTuple):
    """The time up to a stop: `first_due`, `due`, `asked`, `done` or `today`."""

    stop: str
    day: date
    share: int
    passed: int  # per cent of it
    late: bool  # it lies after the deadline


def life_line(task: Record, asked: date | None, today: date) -> list[Stretch]:
    stops = sorted(_stops(task, asked, today), key=lambda entry: entry[1])
    # A task that is entered late may be due before the day on which it was given.
    days = [min(task["given_on"], stops[0][1]), *(day for _, day in stops)]
    whole, reached = max(1, (days[-1] - days[0]).days), task["done_on"] or today
    return [
        Stretch(
            stop,
            last,
            share=max(1, round(SHARES * (last - first).days / whole)),
            passed=_passed(first, last, reached),
            late=last > task["due"],
        )
        for (stop, _), (first, last) in zip(stops, pairwise(days), strict=True)
    ]


def _stops(task: Record, asked: date | None, today: date) -> Iterator[tuple[str, date]]:
    if task["done_on"] not in (None, task["given_on"]):
        yield "done", task["done_on"]
    if task["first_due"] != task["due"]:
        yield "first_due", task["first_due"]
    yield "due", task["due"]
    if task["status"] in OPEN and today > task["due"]:
        yield "today", today
    if asked:
        yield "asked", asked


def _passed(first: date, last: date, reached: date) -> int:
    if reached >= last:
        return 100
    return 100 * (reached - first).days // (last - first).days if reached > first else 0


def comes_first(waiting: Sequence[Record], body: str, *, extension: bool) -> Record | None:
    """Return the report to judge now. One that ends the task makes more time needless."""
    ending = [entry for entry in waiting if entry["claim"] in ENDING and entry["body"] == body]
    return next(iter(ending or (() if extension else waiting)), None)


def asks_amount(task: Record, report: Record) -> bool:
    """Return whether whoever accepts this report must say how much is done."""
    decisive = task["status"] in OPEN and report["body"] == task["body"]
    return decisive and amount_in_doubt(report["claim"], task["amount"], report["amount_done"])


def extension_steps(state: str, source: str, *, decides: bool, leads: bool) -> tuple[str, ...]:
    """Return what somebody may do with a request, the proposed step last."""
    if leads:
        return "refuse", "other_day", "grant"
    if not decides or state == ExtensionState.REFERRED:
        return ()
    last = ("grant", "refer") if source in OF_THE_COUNCIL else ("refer", "grant")
    return "refuse", "other_day", *last


def may_redate(task: Record, today: date, *, asked: bool) -> bool:
    """A slip is mended early. Once time is asked for or has run out, it would hide a delay.

    An imported task counts from its import, and its deadline may have passed before that.
    """
    imported_on, due = task["imported_on"], task["first_due"]
    age = (today - (imported_on or task["given_on"])).days
    came_overdue = imported_on is not None and due < imported_on
    early = age == 0 or (age <= DAYS_TO_REDATE and (today <= due or came_overdue))
    return early and task["status"] in OPEN and not asked


def status_after_reopening(statuses: Sequence[str]) -> Status:
    """Return the status after those so far. What counted as done was not good enough."""
    if statuses[-1] == Status.DONE:
        return Status.UNSATISFACTORY
    return Status(
        next((status for status in reversed(statuses) if status in OPEN), Status.NOT_DONE)
    )
