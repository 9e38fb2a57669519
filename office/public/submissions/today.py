"""The requests about personal data that wait, on today's page and in the navigation."""

from collections.abc import Iterator

from sqlalchemy import func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.today import Todo
from office.public.submissions.data_requests import PATH, State
from office.public.submissions.tables import erasure_requests

_COLUMNS = erasure_requests.c
_WAITING = select(func.count(), func.min(_COLUMNS.id)).where(_COLUMNS.state == State.WAITING)
_TODOS = {
    "submissions.todo_reply": _WAITING.add_columns(func.min(_COLUMNS.reply_due)).where(
        _COLUMNS.reply_due.is_not(None), _COLUMNS.replied_on.is_(None)
    ),
    "submissions.todo": _WAITING.add_columns(func.min(_COLUMNS.due)),
}


def count_waiting(request: PageRequest) -> int:
    return request.db.scalar(_WAITING) or 0


def today(request: PageRequest) -> Iterator[Todo]:
    found = {key: request.db.execute(query).one() for key, query in _TODOS.items()}
    for key, (count, first, due) in found.items():
        if count:
            yield Todo(
                title=text(request.user.language, key, count=count),
                path=PATH if count > 1 and key == "submissions.todo" else f"{PATH}/{first}",
                act=text(request.user.language, "submissions.open"),
                due=due,
            )
