"""To-dos for the written answers that office holders owe to delegates' questions.

Each is shown as waiting until it is due, and then asks the office to send a reminder.
"""

from collections.abc import Iterator
from datetime import date
from functools import partial

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.roles import QUESTION_TIME_ROLES
from office.kit.today import Todo
from office.sessions.session.access import SessionContext, upcoming_sessions


def today(request: PageRequest) -> Iterator[Todo]:
    for context in upcoming_sessions(request):
        if context.roles & QUESTION_TIME_ROLES:
            yield from _todos(request, context)


def _todos(request: PageRequest, context: SessionContext) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    for question in context.meeting.questioning.questions.values():
        if question.answer and not (question.answer.received or question.withdrawn):
            due = date.fromisoformat(question.answer.due)
            in_time = due >= localtime(request.now).date()
            name = context.meeting.people[question.to].name
            yield Todo(
                title=t("questioning.owed" if in_time else "questioning.urge", name=name),
                detail=question.topic,
                path=f"{context.path}/questioning#sort",
                act=t("questioning.see"),
                due=due,
                waiting=in_time,
            )
