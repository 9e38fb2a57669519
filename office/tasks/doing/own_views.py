"""The tasks that a delegate owes, as My work lists them for a card and PIN."""

from collections.abc import Iterator, Sequence

from sqlalchemy import Connection, RowMapping, select
from starlette.responses import Response

from hub.catalogue import text
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.rendering import render
from office.kit.search.sources import joined
from office.kit.text import gist
from office.kit.today import Todo
from office.tasks.doing.access import own_actor
from office.tasks.doing.lists import views_of
from office.tasks.permissions import assigned_to
from office.tasks.store import OWN
from office.tasks.tables import tasks

NAMED = 5  # among the to-dos
FINISHED_SHOWN = 25


def index(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        lists = {
            view: _tasks(connection, request, view) for view in ("owed", "waiting", "finished")
        }
    return render(request, "doing/own.html", lists=lists, today=request.today)


def todos(request: PageRequest) -> Iterator[Todo]:
    """Yield the most pressing tasks by name, and one line for the rest."""
    if not may_see(request.site, request.user, OWN):
        return
    language = request.user.language
    with request.site.office.connect() as connection:
        owed = _tasks(connection, request, "owed")
    for task in owed[:NAMED]:
        yield Todo(
            title=gist(task["title"]),
            detail=joined(task["code"], task["body"]),
            path=f"{OWN}/{task['id']}",
            act=text(language, "doing.report"),
            due=task["due"],
        )
    if rest := owed[NAMED:]:
        title = text(language, "doing.todo_more", count=len(rest))
        action = text(language, "assignments.open_list")
        yield Todo(title=title, path=OWN, act=action, due=rest[0]["due"])


def _tasks(connection: Connection, request: PageRequest, view: str) -> Sequence[RowMapping]:
    actor = own_actor(request)
    query = select(tasks).where(assigned_to(actor), views_of(actor)[view])
    if view == "finished":
        query = query.order_by(tasks.c.due.desc()).limit(FINISHED_SHOWN)
    return connection.execute(query.order_by(tasks.c.due, tasks.c.id)).mappings().all()
