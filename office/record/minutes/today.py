"""The minutes on "Việc hôm nay": to submit in time, to mend, and to hand to the next session."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Mark, Stage
from office.kit.roles import RECORD_KEEPERS
from office.kit.today import Todo
from office.record.minutes.access import OPEN
from office.record.minutes.next_session import following
from office.record.minutes.queries import course_of, customs_of
from office.session.access import roles_by_session

if TYPE_CHECKING:
    from hub.meeting.sitting.outline import Outline
    from hub.web.requests import PageRequest
    from office.record.minutes.queries import Course

# Minutes that nobody has begun here for so long after their day were written another way.
GIVEN_UP = timedelta(days=30)
LATEST = 5  # sessions that are looked at


def today(request: PageRequest) -> list[Todo]:
    if not request.user.first_session(RECORD_KEEPERS):
        return []
    outlines, todos = request.site.sessions.outlines(), []
    own = [
        number
        for number, roles in roles_by_session(request, outlines).items()
        if roles & RECORD_KEEPERS
    ]
    for number in sorted(value for value in own if _is_over(outlines[value]))[-LATEST:]:
        with request.site.office.connect() as connection:
            course = course_of(connection, number)
            days = customs_of(connection, request.site.auth.settings.language).days
        due = _closing_day(request, number, outlines[number]) + timedelta(days=days)
        if step := _step(request, course, due):
            todos.append(
                _todo(request, number, outlines[number], step, None if course.issued else due)
            )
    return todos


def _is_over(outline: Outline) -> bool:
    closed = outline.session.stage is Stage.CLOSED or len(outline.over) == outline.sittings
    return bool(outline.over) and closed and outline.mark is not Mark.REHEARSAL


def _closing_day(request: PageRequest, number: int, outline: Outline) -> date:
    """A session that is put away is not read again for this: its planned last day stands in."""
    if meeting := request.site.sessions.meetings().get(number):
        last = max(sitting.closed_at or 0 for sitting in meeting.sittings.values())
        return localtime(meeting.hours.of(last)).date()
    planned = outline.session.ends or outline.session.starts
    return date.fromisoformat(planned[:10]) if planned else date.min


def _step(request: PageRequest, course: Course, due: date) -> str:
    if course.under_way:
        return "signing"
    if course.returned:
        return "returned"
    if course.issued:
        next_one = following(request, course)
        return "carry" if next_one and not next_one.has_them else ""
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
