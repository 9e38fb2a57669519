"""To-dos about the convening notice on the office's first page ("Việc hôm nay")."""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import partial

from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.kit.roles import DELEGATES, ORGANIZERS
from office.kit.today import Todo
from office.planning.convening import mail, queries, session_deadlines
from office.planning.convening.delegate_views import current_for, has_begun
from office.planning.convening.queries import SentNotice
from office.planning.convening.rules import events_of
from office.planning.convening.tables import notices
from office.planning.convening.views import draft
from office.sessions.session.access import SessionContext, upcoming_sessions

LOOK_AHEAD = timedelta(days=14)


def today(request: PageRequest) -> list[Todo]:
    sessions, todos = upcoming_sessions(request), list[Todo]()
    if request.user.first_session(DELEGATES):
        todos += _reply_todos(request)
    for context in sessions:
        todos += session_deadlines.todos(request, context)
        if not context.roles & ORGANIZERS or context.meeting.session.stage is not Stage.PLANNED:
            continue
        issue = queries.issue_of(request.db, context.number)
        todos += (
            _follow_up_todos(request, context, issue) if issue else _sending_todos(request, context)
        )
    return todos


def _reply_todos(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each notice that the user has not answered, until its session opens."""
    t = partial(text, request.user.language)
    for issue in current_for(request):
        answered = request.session.person in queries.replies_to(request.db, issue)
        if not answered and not has_begun(request, issue):
            yield Todo(
                title=t("convening.todo_answer"),
                detail=issue.summons.session,
                path=issue.path,
                act=t("convening.act_answer"),
                due=issue.summons.details.answer_by,
            )


def _sending_todos(request: PageRequest, context: SessionContext) -> Iterator[Todo]:
    """Yield a to-do to send the notice, once there is something to send and its day is near."""
    meeting, today = context.meeting, request.today
    events = events_of(meeting)
    if events and meeting.agenda and any(person.mandate for person in meeting.people.values()):
        due = session_deadlines.notice_due(request.db, meeting, events[0].day).day
        # A council that has never written a notice here has sent this one another way.
        in_use = today <= due or request.db.scalar(select(notices.c.id).limit(1))
        if in_use and due - LOOK_AHEAD <= today < events[0].day:
            yield _todo(request, context, "convening.todo_send", due=due)


def _follow_up_todos(
    request: PageRequest, context: SessionContext, issue: SentNotice
) -> Iterator[Todo]:
    """Yield to-dos for a sent notice that has changed, missed somebody, or lacks replies."""
    today, settings = request.today, request.site.auth.settings
    if issue.summons.last_day < today:
        return
    delivery = mail.mailing(issue).delivery(request.db, settings, issue.occasion, issue.roster)
    if draft(request.db, request, context) != issue.summons:
        yield _todo(request, context, "convening.todo_changed")
    elif any(it.id not in delivery.troubles for it in delivery.due):  # these have their own to-do
        yield _todo(request, context, "convening.todo_unsent")
    if silent := mail.silent(request.db, issue):
        due = issue.summons.details.answer_by
        yield Todo(
            title=text(request.user.language, "convening.todo_silent", count=len(silent)),
            path=f"{context.path}/convening/answers",
            act=text(request.user.language, "convening.see_answers"),
            due=due,
            waiting=today < due,
        )


def _todo(request: PageRequest, context: SessionContext, key: str, due: date | None = None) -> Todo:
    title, action = (text(request.user.language, value) for value in (key, "convening.see_notice"))
    return Todo(title=title, path=f"{context.path}/convening", act=action, due=due)
