"""To-dos about voters' questions.

The secretariat gets them for unread questions and owed written answers, and a delegate for the
questions passed to them.
"""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import func, or_

from hub.catalogue import text
from hub.meeting.kinds import ItemKind
from hub.web.requests import PageRequest
from office.kit.roles import DELEGATES, RECORD_KEEPERS
from office.kit.subjects import Subject
from office.kit.today import Todo
from office.public.voter_questions import queries
from office.public.voter_questions.delegate_views import passed_to_user
from office.public.voter_questions.rules import OPEN, OWN_PATH, State, queue_path
from office.public.voter_questions.tables import questions

OWED = (
    queries.QUESTIONS.with_only_columns(
        questions.c.session, questions.c.state, func.count(), func.min(questions.c.due)
    )
    .where(questions.c.state.in_(OPEN))
    .group_by(questions.c.session, questions.c.state)
    .order_by(questions.c.session, questions.c.state)
)


def today(request: PageRequest) -> Iterator[Todo]:
    if request.user.roles & RECORD_KEEPERS:
        yield from _for_secretariat(request)
    if request.user.roles & DELEGATES:
        yield from _for_delegate(request)


def link_to_queue(request: PageRequest, subject: str) -> str | None:
    """Return the URL of a session's queue, if it has questioning and the user keeps its record."""
    session = Subject.parse(subject).id
    if not request.user.roles_in(session) & RECORD_KEEPERS:
        return None
    if session not in request.site.sessions.outlines():  # a body's meeting
        return None
    kinds = {item.kind for item in request.site.sessions.items(session)}
    return queue_path(session) if ItemKind.QUESTIONING in kinds else None


def _for_secretariat(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    owed = request.db.execute(OWED).all()
    for session, state, count, due in owed:
        if request.user.roles_in(session) & RECORD_KEEPERS:
            yield Todo(
                title=t(f"voter_questions.todo_{state}", count=count),
                path=f"{queue_path(session)}?view={state}",
                act=t("voter_questions.see"),
                due=due,
                waiting=state == State.WRITING and due >= request.today,
            )


def _for_delegate(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    conditions = [
        (questions.c.session == key) & where for key, where in passed_to_user(request).items()
    ]
    if not conditions:
        return
    count = queries.count(request.db, or_(*conditions))
    if count:
        title = t("voter_questions.todo_own", count=count)
        yield Todo(title=title, path=OWN_PATH, act=t("voter_questions.see"))
