"""The notice on "Việc hôm nay": for the clerk to send and follow up, for a delegate to answer."""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import partial

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.web.asking import Ask
from office.convening import records, sending
from office.convening.own_pages import current_for, has_begun
from office.convening.pages import draft
from office.convening.records import Issue
from office.convening.rules import events_of
from office.convening.tables import notices
from office.kit.roles import SET_UP
from office.kit.today import Todo
from office.members.pages import DELEGATES
from office.session.visiting import Held, current

LOOK_AHEAD = timedelta(days=14)


def today(ask: Ask) -> list[Todo]:
    found, todos = current(ask), list[Todo]()
    with ask.site.office.connect() as connection:
        if ask.here.roles & DELEGATES:
            todos += _to_answer(connection, ask)
        if found and ask.here.roles & SET_UP and found.meeting.session.stage is Stage.PLANNED:
            issue = records.issue_of(connection, found.number)
            todos += (
                _sent(connection, ask, found, issue) if issue else _unsent(connection, ask, found)
            )
    return todos


def _to_answer(connection: Connection, ask: Ask) -> Iterator[Todo]:
    say = partial(text, ask.here.language)
    for issue in current_for(connection, ask):
        answered = ask.session.person in records.replies_of(connection, issue.session)
        if not answered and not has_begun(ask, issue):
            yield Todo(
                title=say("convening.todo_answer"),
                detail=issue.summons.session,
                path=issue.path,
                act=say("convening.act_answer"),
                due=issue.summons.details.answer_by,
            )


def _unsent(connection: Connection, ask: Ask, found: Held) -> Iterator[Todo]:
    """Yield the notice once there is something to send and its day is near."""
    meeting, today = found.meeting, ask.today
    events = events_of(meeting)
    if events and meeting.agenda and any(one.mandate for one in meeting.people.values()):
        due = events[0].day - timedelta(days=records.customs_of(connection).notice_days)
        # A council that has never written a notice here has sent this one another way.
        in_use = today <= due or connection.scalar(select(notices.c.id).limit(1))
        if in_use and due - LOOK_AHEAD <= today < events[0].day:
            yield _todo(ask, found, "convening.todo_send", due=due)


def _sent(connection: Connection, ask: Ask, found: Held, issue: Issue) -> Iterator[Todo]:
    today, settings = ask.today, ask.site.doors.settings
    if issue.summons.last_day < today:
        return
    delivery = sending.mailing(issue).delivery(connection, settings, issue.occasion, issue.roster)
    if draft(connection, ask, found) != issue.summons:
        yield _todo(ask, found, "convening.todo_changed")
    elif delivery.due:
        yield _todo(ask, found, "convening.todo_unsent")
    if silent := sending.silent(connection, issue):
        due = issue.summons.details.answer_by
        yield Todo(
            title=text(ask.here.language, "convening.todo_silent", count=len(silent)),
            path=f"{found.path}/convening/answers",
            act=text(ask.here.language, "convening.see_answers"),
            due=due,
            waiting=today < due,
        )


def _todo(ask: Ask, found: Held, key: str, due: date | None = None) -> Todo:
    title, act = (text(ask.here.language, it) for it in (key, "convening.see_notice"))
    return Todo(title=title, path=f"{found.path}/convening", act=act, due=due)
