"""Where a to-do stands on the page, in which order, and how its time is said."""

from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from hub.catalogue import text
from office.kit.formats import format_weekday
from office.kit.slice import Area
from office.kit.today import Todo

HEADINGS = "today", "week", "undated", "later", "running", "waiting"
MOST_URGENT = 5  # the lines that are shown unfolded
SOON = 180  # minutes within which the time that is left is said


class When(NamedTuple):
    main: str
    note: str = ""
    late: bool = False


class AreaTodos(NamedTuple):
    """The to-dos of one menu area that are not among the most urgent."""

    area: Area
    todos: list[Todo]
    overdue: int


class DayPlan(NamedTuple):
    """All to-dos, each in one part of the page. `first` gets the highlighted button."""

    appointments: list[Todo]
    urgent: list[Todo]
    areas: list[AreaTodos]
    running: list[Todo]
    waiting: list[Todo]
    first: Todo | None


def plan_day(todos: Iterable[Todo], today: date, area_of: Callable[[str], Area]) -> DayPlan:
    """Sort to-dos into the parts of the page.

    Today's appointments and the most urgent work stand alone. The rest is grouped by the menu area
    of its path.
    """
    grouped = by_heading(todos, today)
    running, waiting = grouped.pop("running"), grouped.pop("waiting")
    actionable = [todo for group in grouped.values() for todo in group]
    appointments = [todo for todo in actionable if todo.appointment and todo.due == today]
    work = [todo for todo in actionable if todo not in appointments]
    rest: dict[Area, list[Todo]] = {area: [] for area in sorted(Area, key=Area.TODAY.__eq__)}
    for todo in work[MOST_URGENT:]:
        spans = {area_of(part.path) for part in todo.parts or (todo,)}
        rest[spans.pop() if len(spans) == 1 else Area.TODAY].append(todo)
    areas = [
        AreaTodos(area, group, sum((todo.due or today) < today for todo in group))
        for area, group in rest.items()
        if group
    ]
    appointments.sort(key=lambda todo: todo.hour or time.min)
    return DayPlan(
        appointments, work[:MOST_URGENT], areas, running, waiting, next(iter(actionable), None)
    )


def by_heading(todos: Iterable[Todo], today: date) -> dict[str, list[Todo]]:
    result: dict[str, list[Todo]] = {heading: [] for heading in HEADINGS}
    for todo in sorted(todos, key=lambda todo: _urgency(todo, today)):
        result[_heading(todo, today)].append(todo)
    return result


def join_backlog(todos: Sequence[Todo], language: str) -> list[Todo]:
    """Replace the to-dos about old overdue work by one that links to each."""
    others = [todo for todo in todos if not todo.backlog]
    if not (parts := tuple(todo for todo in todos if todo.backlog)):
        return others
    line = Todo(
        title=text(language, "today.backlog"),
        detail=text(language, "today.backlog_why"),
        path=parts[0].path,
        act=parts[0].act,
        due=min(filter(None, (part.due for part in parts)), default=None),
        parts=parts,
    )
    return [*others, line]


def _heading(todo: Todo, today: date) -> str:
    if todo.running:
        return "running"
    if todo.waiting:
        return "waiting"
    if todo.urgent or (todo.due and todo.due <= today):
        return "today"
    if todo.due is None:
        return "undated"
    return "week" if todo.due <= today + timedelta(days=7) else "later"


def _urgency(todo: Todo, today: date) -> tuple[bool, date, time]:
    """Return the key that sorts the most urgent to-do first.

    What must be done by an hour of today comes before the arrears of earlier days.
    """
    is_now = _cannot_wait(todo, today) or (todo.due == today and todo.hour and not todo.urgent)
    due = date.min if is_now else todo.due or date.max
    return not todo.urgent, date.max if todo.parts else due, todo.hour or time.max


def _cannot_wait(todo: Todo, today: date) -> bool:
    """Return whether a to-do is an emergency whose legal deadline, if any, is still days away."""
    return todo.urgent and not todo.waiting and (todo.due is None or todo.due > today)


def when(language: str, now: datetime, todo: Todo) -> When:
    if _cannot_wait(todo, now.date()):
        return When(text(language, "today.now"))
    if todo.due is None:
        if todo.waiting:
            return When(text(language, "today.pending"))
        return When(text(language, "today.now") if todo.running else "")
    hour, late = f"{todo.hour:%H:%M}" if todo.hour else "", (now.date() - todo.due).days
    if late > 0:
        return When(text(language, "today.late_days", count=late), late=True)
    if late:
        return When(format_weekday(language, todo.due, now.year), hour)
    if todo.hour is None:
        return When(text(language, "today.today"))
    if todo.until and todo.hour <= now.time() < todo.until:
        return When(hour, text(language, "today.under_way"))
    left = (todo.hour.hour - now.hour) * 60 + todo.hour.minute - now.minute
    return When(hour, _left(language, left), left < 0)


def _left(language: str, minutes: int) -> str:
    if minutes < 0:
        return text(language, "today.late_hour")
    if minutes < 60:
        return text(language, "today.minutes_left", count=minutes)
    key = "today.hours_left" if minutes < SOON else "today.in_the_day"
    return text(language, key, count=minutes // 60)
