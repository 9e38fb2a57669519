"""The minutes on "Việc hôm nay": to submit in time, to mend, and to hand to the next session."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.kinds import Mark, Stage
from office.kit.roles import RECORDING
from office.kit.today import Todo
from office.record.minutes.carrying import following
from office.record.minutes.records import course_of, customs_of
from office.record.minutes.visiting import OPEN
from office.session.visiting import roles_in

if TYPE_CHECKING:
    from hub.meeting.sitting.outline import Outline
    from hub.web.asking import Ask
    from office.record.minutes.records import Course

# Minutes that nobody has begun here for so long after their day were written another way.
GIVEN_UP = timedelta(days=30)
LATEST = 5  # sessions that are looked at


def today(ask: Ask) -> list[Todo]:
    if not ask.here.roles & RECORDING:
        return []
    outlines, todos = ask.site.sessions.outlines(), []
    own = [number for number, roles in roles_in(ask, outlines).items() if roles & RECORDING]
    for number in sorted(one for one in own if _is_over(outlines[one]))[-LATEST:]:
        with ask.site.office.connect() as connection:
            course = course_of(connection, number)
            days = customs_of(connection, ask.site.doors.settings.language).days
        due = _closing_day(ask, number, outlines[number]) + timedelta(days=days)
        if step := _step(ask, course, due):
            todos.append(_todo(ask, number, outlines[number], step, None if course.issued else due))
    return todos


def _is_over(outline: Outline) -> bool:
    closed = outline.session.stage is Stage.CLOSED or len(outline.over) == outline.sittings
    return bool(outline.over) and closed and outline.mark is not Mark.REHEARSAL


def _closing_day(ask: Ask, number: int, outline: Outline) -> date:
    """A session that is put away is not read again for this: its planned last day stands in."""
    if meeting := ask.site.sessions.meetings().get(number):
        last = max(one.closed_at or 0 for one in meeting.sittings.values())
        return hall_time(meeting.hours.of(last)).date()
    planned = outline.session.ends or outline.session.starts
    return date.fromisoformat(planned[:10]) if planned else date.min


def _step(ask: Ask, course: Course, due: date) -> str:
    if course.under_way:
        return "signing"
    if course.returned:
        return "returned"
    if course.issued:
        next_one = following(ask, course)
        return "carry" if next_one and not next_one.has_them else ""
    return "submit" if hall_time(ask.now).date() <= due + GIVEN_UP else ""


def _todo(ask: Ask, number: int, outline: Outline, step: str, due: date | None) -> Todo:
    return Todo(
        title=text(ask.here.language, f"minutes.todo_{step}", session=outline.session.name),
        path=OPEN.format(session=number),
        act=text(ask.here.language, "minutes.open"),
        due=due if due and due.year > date.min.year else None,
        waiting=step == "signing",
    )
