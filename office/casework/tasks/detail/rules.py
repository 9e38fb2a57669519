"""The timeline of a task, and which decision about it comes first."""

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import pairwise
from typing import NamedTuple

from office.casework.tasks.rules import (
    ENDING,
    OPEN,
    ExtensionState,
    Source,
    Status,
    amount_in_doubt,
    days_overdue,
)
from office.casework.tasks.tables import Task, TaskReport

SHARES = 10  # into which the line's width is divided
DAYS_TO_REDATE = 7
# The council itself heard or set these deadlines, so moving one is proposed to its leaders.
OF_THE_COUNCIL = (Source.RESOLUTION, Source.PROMISE, Source.CONCLUSION)


class Stretch(NamedTuple):
    """A part of the timeline, which ends on `day`.

    `stop` says what that day is: `first_due`, `due`, `asked`, `done` or `today`. `share` is the
    part's width, out of `SHARES`.
    """

    stop: str
    day: date
    share: int
    passed: int  # per cent of it
    late: bool  # it lies after the deadline


def timeline(task: Task, asked: date | None, today: date) -> list[Stretch]:
    """Return a task's timeline. `asked` is the deadline of a request that awaits its decision."""
    stops = sorted(_stops(task, asked, today), key=lambda entry: entry[1])
    # A task that is entered late may be due before the day on which it was given.
    days = [min(task.given_on, stops[0][1]), *(day for _, day in stops)]
    whole, reached = max(1, (days[-1] - days[0]).days), task.done_on or task.handed_in_on or today
    return [
        Stretch(
            stop,
            last,
            share=max(1, round(SHARES * (last - first).days / whole)),
            passed=_passed(first, last, reached),
            late=last > task.due,
        )
        for (stop, _), (first, last) in zip(stops, pairwise(days), strict=True)
    ]


def _stops(task: Task, asked: date | None, today: date) -> Iterator[tuple[str, date]]:
    if task.done_on is not None and task.done_on != task.given_on:
        yield "done", task.done_on
    if task.first_due != task.due:
        yield "first_due", task.first_due
    yield "due", task.due
    if days_overdue(task, today) and not task.handed_in_on:
        yield "today", today
    if asked:
        yield "asked", asked


def _passed(first: date, last: date, reached: date) -> int:
    """Return how many per cent of the time from `first` to `last` have passed on `reached`."""
    if reached >= last:
        return 100
    return 100 * (reached - first).days // (last - first).days if reached > first else 0


def comes_first(waiting: Sequence[TaskReport], body: str, *, extension: bool) -> TaskReport | None:
    """Return the waiting report to judge now, if any.

    A report by the lead `body` that ends the task comes first, because it makes more time needless.
    Other reports come after a request for more time, if there is an `extension`.
    """
    ending = [report for report in waiting if report.claim in ENDING and report.body == body]
    if ending:
        return ending[0]
    return waiting[0] if waiting and not extension else None


def asks_amount(task: Task, report: TaskReport) -> bool:
    """Return whether whoever accepts this report must say how much is done."""
    decisive = task.status in OPEN and report.body == task.body
    return decisive and amount_in_doubt(report.claim, task.amount, report.amount_done)


def extension_steps(state: str, source: str, *, decides: bool, leads: bool) -> tuple[str, ...]:
    """Return the decisions that somebody may take on a request, the recommended one last.

    `decides` says that they have the rights of whoever gave the task, and `leads` that they are one
    of the council's leaders. To "refer" is to pass the request up to those leaders.
    """
    if leads:
        return "refuse", "other_day", "grant"
    if not decides or state == ExtensionState.REFERRED:
        return ()
    last = ("grant", "refer") if source in OF_THE_COUNCIL else ("refer", "grant")
    return "refuse", "other_day", *last


def may_redate(task: Task, today: date, *, asked: bool) -> bool:
    """Return whether a task's first deadline may still be corrected as a typing error.

    That is allowed only in the first days. Once more time is asked for, or the deadline has passed,
    it would hide a delay. An imported task counts from its import, and its deadline may have passed
    before that.
    """
    imported_on, due = task.imported_on, task.first_due
    age = (today - (imported_on or task.given_on)).days
    came_overdue = imported_on is not None and due < imported_on
    early = age == 0 or (age <= DAYS_TO_REDATE and (today <= due or came_overdue))
    return early and task.status in OPEN and not asked


def status_after_reopening(statuses: Sequence[str]) -> Status:
    """Return the status of a reopened task, given all its statuses so far.

    A task that was done becomes unsatisfactory. Any other returns to its last open status.
    """
    if statuses[-1] == Status.DONE:
        return Status.UNSATISFACTORY
    return Status(
        next((status for status in reversed(statuses) if status in OPEN), Status.NOT_DONE)
    )
