"""Reminds bodies before and after their deadlines, once for each step, and escalates the last.

The job first runs soon after midnight, so that the day's reminders join the morning's mail.
Those that it records after that mail leave at once.

To escalate is to tell the body's heads and whoever assigned the work.
"""

from collections.abc import Sequence
from datetime import date, timedelta
from functools import cache
from itertools import batched
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, select

from db.engine import write
from hub.clock import localtime
from office.casework.assignments import mail
from office.casework.assignments.contacts import heads_of
from office.casework.assignments.kinds import OwedItem, Reminders, assignment_kinds, load_owed
from office.casework.assignments.rules import CLOCK_LEAP, counts_as_sent, escalates, is_pressing
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.reminder_days import step_due
from office.council.deadlines.rules import Works, last_day, reminder_day
from office.kit.batching import in_batches
from office.kit.database.records import Record, fetch_all
from office.kit.jobs import Job, JobKind
from office.kit.jobs.queue import run_now
from office.kit.notices import notify
from office.kit.notices.rules import late_reminder_day
from office.kit.tabular.cells import format_value
from office.kit.text import gist

BATCH_SIZE = 5  # subjects that share their queries
LONGEST_HOLIDAYS = timedelta(days=31)  # by which days off can bring a reminder forward


class _SentReminder(Record, frozen=True):
    id: int
    step: int
    day: date | None


def remind(
    connection: Connection, kind: Reminders, now: int, *conditions: ColumnElement[bool]
) -> None:
    """Send what is due: one notice for the items of one subject and deadline."""
    today = localtime(now).date()
    groups: dict[tuple[Any, ...], list[OwedItem]] = {}
    for item, step in _pending(connection, kind, today, *conditions):
        group = (kind.notice(item.row, today), step, item.subject, item.body, item.due)
        groups.setdefault(group, []).append(item)
    schedules = kind.steps(connection)
    for (key, step, *_), items in groups.items():
        send_reminder(connection, kind, items, key, step, now)
        if escalates(step, schedules.get(items[0].unit, schedules[None])):
            _escalate(connection, kind, items, now)


def send_reminder(
    connection: Connection,
    kind: Reminders,
    items: Sequence[OwedItem],
    key: str,
    step: int | None,
    now: int,
) -> None:
    """Notify a body and store the marks in one transaction. A reminder by hand has no step."""
    first = items[0]
    today = localtime(now).date()
    if step is None:
        due = today if is_pressing(first.due, today) else None
    else:
        due = late_reminder_day(localtime(now))
    at_once = due is not None
    people = kind.recipients(connection, first.row, now)
    path = kind.path if len(items) > 1 else f"{kind.path}/{first.id}"
    rows = [item.row for item in items]
    for person in people:
        notify(connection, person, key, now, link=path, due=due, **kind.facts(rows))
    links = kind.links.for_mail(
        connection, first.subject, first.body, now, has_accounts=bool(people)
    )
    for link in links:
        mail.queue_reminder(connection, kind, link.id, key, first.due, now, at_once=at_once)
    if links and at_once:
        run_now(connection, REMIND)

    marks = kind.marks.table
    ids = [item.id for item in items]
    connection.execute(marks.delete().where(kind.marks.in_(ids), marks.c.day > today + CLOCK_LEAP))
    insert = marks.insert().values(
        due=first.due, body=first.body, step=step, day=today, reached=bool(people or links)
    )
    connection.execute(insert, [{kind.marks.name: id} for id in ids])


def next_reminder(connection: Connection, kind: Reminders, id: int, today: date) -> date | None:
    query = kind.items.where(kind.items.selected_columns.id == id)
    item = next(iter(load_owed(connection, query)), None)
    if item is None:
        return None
    schedules = kind.steps(connection)
    steps = schedules.get(item.unit, schedules[None])
    marks = _marks(connection, kind, query).get(id, [])
    works = load_deadlines(connection).works
    soonest = last_day(today, 0, working=False, works=works)
    days = (max(soonest, reminder_day(item.due, step, works)) for step in steps)
    return next((day for day in days if _step_on(day, item, steps, marks, works) is not None), None)


def _pending(
    connection: Connection, kind: Reminders, today: date, *conditions: ColumnElement[bool]
) -> list[tuple[OwedItem, int]]:
    schedules = kind.steps(connection)
    earliest = min((step for steps in schedules.values() for step in steps), default=0)
    columns = kind.items.selected_columns
    latest_due = today - timedelta(days=earliest) + LONGEST_HOLIDAYS
    query = kind.items.where(columns.due <= latest_due, *conditions)
    marks = _marks(connection, kind, query)
    works = cache(load_deadlines(connection).works)
    pending = []
    for item in load_owed(connection, query.order_by(columns.due, columns.id)):
        steps = schedules.get(item.unit, schedules[None])
        step = _step_on(today, item, steps, marks.get(item.id, []), works)
        if step is not None:
            pending.append((item, step))
    return pending


def _marks(
    connection: Connection, kind: Reminders, query: Select[Any]
) -> dict[int, list[_SentReminder]]:
    items = query.subquery()
    table = kind.marks.table
    sent = select(items.c.id, table.c.step, table.c.day).where(
        kind.marks == items.c.id, table.c.due == items.c.due, table.c.step.is_not(None)
    )
    marks: dict[int, list[_SentReminder]] = {}
    for mark in fetch_all(connection, _SentReminder, sent):
        marks.setdefault(mark.id, []).append(mark)
    return marks


def _step_on(
    day: date,
    item: OwedItem,
    steps: Sequence[int],
    marks: Sequence[_SentReminder],
    works: Works,
) -> int | None:
    """Return the step of the reminder that an item is due on a day, or None if it is due none."""
    due = item.due
    sent = [
        mark.step
        for mark in marks
        if counts_as_sent(reminder_day(due, mark.step, works), mark.day, day)
    ]
    return step_due(steps, due, item.told_on, day, works, max(sent, default=None))


def _escalate(connection: Connection, kind: Reminders, items: Sequence[OwedItem], now: int) -> None:
    """Notify the body's heads and the assigner, unless they got the reminder themselves."""
    first = items[0]
    paths = dict.fromkeys(heads_of(connection, first, localtime(now).date()), kind.path)
    paths |= dict.fromkeys(kind.assigners(connection, first.row, now), kind.assigner_path)
    for person in sorted(paths.keys() - kind.recipients(connection, first.row, now)):
        notify(
            connection,
            person,
            "assignments.notice_escalated",
            now,
            link=f"{paths[person]}/{first.id}",
            due=late_reminder_day(localtime(now)),
            body=first.body,
            codes=gist(", ".join(item.code for item in items)),
            day=format_value(first.due),
        )


def _run(job: Job) -> None:
    for kind in (declared.reminders for declared in assignment_kinds()):
        with job.office.connect() as connection:
            pending = _pending(connection, kind, localtime(job.now).date())
        subjects = list(dict.fromkeys(item.subject for item, _ in pending))
        _remind_in_batches(job, kind, subjects)
    mail.send_digests(job)


def _remind_in_batches(job: Job, kind: Reminders, subjects: list[Any]) -> None:
    """Send the reminders of some subjects in short transactions, so that others can write."""
    done = 0
    for piece in in_batches(batched(subjects, BATCH_SIZE, strict=False)):
        job.progress(done, len(subjects))
        with write(job.office) as connection:
            for batch in piece:
                remind(connection, kind, job.now, kind.items.selected_columns.subject.in_(batch))
                done += len(batch)


REMIND = JobKind(mail.JOB_NAME, _run, every=timedelta(minutes=15), next_run=mail.next_digest)
