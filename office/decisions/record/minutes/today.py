"""The minutes' to-dos on the Today page ("Việc hôm nay").

They are to submit the minutes in time, to mend returned ones, and to put issued ones on the next
session's agenda (the step "carry").
"""

from datetime import date, timedelta

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Mark, Stage
from hub.meeting.sitting.outline import Outline
from hub.web.requests import PageRequest
from office.decisions.record.minutes import replaced_by_title
from office.decisions.record.minutes.access import OPEN
from office.decisions.record.minutes.next_session import find_next_session
from office.decisions.record.minutes.queries import PaperHistory, load_history, load_settings
from office.kit.roles import RECORD_KEEPERS
from office.kit.today import Todo
from office.sessions.session.access import roles_by_session

# Minutes that nobody has begun here for so long after their day were written another way.
GIVEN_UP = timedelta(days=30)
LATEST = 5  # sessions that are looked at


def today(request: PageRequest) -> list[Todo]:
    if not request.user.first_session(RECORD_KEEPERS):
        return []
    outlines, todos = request.site.sessions.outlines(), list(replaced_by_title.todos(request))
    sessions = [
        number
        for number, roles in roles_by_session(request, outlines).items()
        if roles & RECORD_KEEPERS
    ]
    for number in sorted(value for value in sessions if _is_over(outlines[value]))[-LATEST:]:
        course = load_history(request.db, number)
        days = load_settings(request.db, request.site.auth.settings.language).days
        due = _closing_day(request, number, outlines[number]) + timedelta(days=days)
        if step := _step(request, course, due):
            todos.append(
                _todo(request, number, outlines[number], step, None if course.issued else due)
            )
    return todos


def _is_over(outline: Outline) -> bool:
    """Return whether a session that is no rehearsal has ended."""
    closed = outline.session.stage is Stage.CLOSED or len(outline.over) == outline.sittings
    return bool(outline.over) and closed and outline.mark is not Mark.REHEARSAL


def _closing_day(request: PageRequest, number: int, outline: Outline) -> date:
    """Return the day on which a session's last sitting closed.

    A session that is not in memory is not read for this: its planned last day stands in.
    """
    if meeting := request.site.sessions.meetings().get(number):
        last = max(sitting.closed_at or 0 for sitting in meeting.sittings.values())
        return localtime(meeting.hours.of(last)).date()
    planned = outline.session.ends or outline.session.starts
    return date.fromisoformat(planned[:10]) if planned else date.min


def _step(request: PageRequest, course: PaperHistory, due: date) -> str:
    """Return what the minutes need next, as the end of a catalogue key; else nothing."""
    if course.under_way:
        return "signing"
    if course.returned:
        return "returned"
    if course.issued:
        next_session = find_next_session(request, course)
        return "carry" if next_session and not next_session.has_them else ""
    return "submit" if localtime(request.now).date() <= due + GIVEN_UP else ""


def _todo(request: PageRequest, number: int, outline: Outline, step: str, due: date | None) -> Todo:
    name = request.site.sessions.schedule().names.get(number, outline.session.name)
    return Todo(
        title=text(request.user.language, f"minutes.todo_{step}", session=name),
        path=OPEN.format(session=number),
        act=text(request.user.language, "minutes.open"),
        due=due if due and due.year > date.min.year else None,
        waiting=step == "signing",
    )
