"""To-dos: a delegate's messages to answer, and those that the Office must look after."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import func
from sqlalchemy.exc import SQLAlchemyError

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.database.records import Record, fetch_all
from office.kit.roles import DELEGATES
from office.kit.today import Todo
from office.public.delegate_messages import queries
from office.public.delegate_messages.access import CLERKS, readable_by_delegate
from office.public.delegate_messages.question_views import receiving_session
from office.public.delegate_messages.rules import OPEN, OWED, OWN_PATH, PATH, State
from office.public.delegate_messages.tables import messages


class OpenMessage(Record, frozen=True):
    state: str
    delegate: str
    due: date


def today(request: PageRequest) -> list[Todo]:
    todos: list[Todo] = []
    if request.user.roles & DELEGATES:
        todos += _for_delegate(request)
    if request.user.roles & CLERKS:
        todos += _for_clerk(request)
    return todos


def count_overdue(request: PageRequest) -> int:
    return queries.count(request.db, queries.overdue(request.today))


def count_planned(request: PageRequest, subject: str) -> int | None:
    """Return how many questions are planned, if `subject` is the council's next session."""
    if subject != f"session:{request.site.sessions.schedule().council}":
        return None
    try:
        return queries.count(request.db, messages.c.state == State.PLANNED) or None
    except SQLAlchemyError:  # pages needed in a sitting must work without the office database
        return None


def _for_delegate(request: PageRequest) -> Iterator[Todo]:
    """Yield a delegate's to-dos: messages to answer, and planned questions to hand in.

    A to-do also shows on the tablet in the hall, so it holds none of the voter's words.
    """
    t = partial(text, request.user.language)
    columns: tuple[Any, ...] = (messages.c.state, func.count(), func.min(messages.c.due))
    owed = queries.MESSAGES.where(readable_by_delegate(request), messages.c.state.in_(OWED))
    query = owed.with_only_columns(*columns).group_by(messages.c.state)
    action = t("delegate_messages.read")
    for state, count, due in request.db.execute(query.order_by(messages.c.state.desc())).all():
        if state == State.WAITING:
            title = t("delegate_messages.todo_answer", count=count)
            detail = t("delegate_messages.todo_earliest") if count > 1 else ""
            yield Todo(title=title, detail=detail, path=OWN_PATH, act=action, due=due)
        elif receiving_session(request):
            title = t("delegate_messages.todo_hand_in", count=count)
            yield Todo(title=title, path=OWN_PATH, act=action)


def _for_clerk(request: PageRequest) -> Iterator[Todo]:
    """Yield the Office's to-dos: messages that no delegate will deal with, and overdue ones."""
    t = partial(text, request.user.language)
    query = queries.MESSAGES.where(messages.c.state.in_(OPEN))
    columns = messages.c["state", "delegate", "due"]
    open_messages = fetch_all(request.db, OpenMessage, query.with_only_columns(*columns))
    departed = queries.departed(
        request.db, request.now, {message.delegate for message in open_messages}
    )
    by_view: dict[str, list[OpenMessage]] = defaultdict(list)
    for message in open_messages:
        if message.state == State.PROTECTED or message.delegate in departed:
            by_view["office"].append(message)
        elif message.state == State.WAITING and message.due < request.today:
            by_view["overdue"].append(message)
    for view, listed in by_view.items():
        due = min(
            (message.due for message in listed if message.state == State.WAITING), default=None
        )
        title = t(f"delegate_messages.todo_{view}", count=len(listed))
        yield Todo(
            title=title, path=f"{PATH}?view={view}", act=t("delegate_messages.read"), due=due
        )
