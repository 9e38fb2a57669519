"""Gathers the visitor's to-dos and panels from every slice (one package of the office)."""

import logging
from collections.abc import Callable, Iterable
from functools import partial

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError
from starlette.datastructures import URL
from starlette.responses import JSONResponse, Response

from hub.catalogue import text
from hub.clock import localtime
from hub.web.rendering import may_see, with_cookies
from hub.web.requests import PageRequest
from office.home.today.rules import by_heading, join_backlog, plan_day, when
from office.kit.council.workspace import (
    COUNCIL_WORK,
    call_in_workspace,
)
from office.kit.navigation import area_finder, entry_counts
from office.kit.registry import active_slices, shared_slices
from office.kit.rendering import render
from office.kit.today import Panel, Todo
from office.kit.workspaces import (
    each_workspace,
    serves_delegation,
    workspaces_at,
)

log = logging.getLogger(__name__)


class TodayItems(Struct):
    """The to-dos and panels of all slices. `failed` is set if one could not read its tables."""

    todos: list[Todo] = []
    panels: list[Panel] = []
    failed: bool = False


def index(request: PageRequest) -> Response:
    now, today_items = localtime(request.now), _gather(request)
    return render(
        request,
        "today/front.html",
        date=now.date(),
        found=today_items,
        plan=plan_day(today_items.todos, now.date(), area_finder()),
        sessions=[panel for panel in today_items.panels if panel.in_calendar],
        panels=[panel for panel in today_items.panels if not panel.in_calendar],
        when=partial(when, request.user.language, now),
    )


def waiting(request: PageRequest) -> Response:
    """Answer with the numbers that stand beside the menu's entries, as JSON.

    A page that needs only some of them lists their paths in `?only=`.
    """
    counts = entry_counts(request, request.query.get("only", "").split())
    return with_cookies(request.site, request.user, JSONResponse(counts))


def count(request: PageRequest) -> int:
    """Return how many things cannot wait until tomorrow."""
    return len(by_heading(_gather(request).todos, request.today)["today"])


def _gather(request: PageRequest) -> TodayItems:
    today_items = TodayItems()
    shared = [entry.today for entry in shared_slices()] if serves_delegation(request) else []
    for today in (entry.today for entry in active_slices() if entry.today):
        try:
            parts = _of_both_bodies(request, today) if today in shared else list(today(request))
        except SQLAlchemyError:
            log.warning("a slice could not say what is to be done", exc_info=True)
            today_items.failed, parts = True, []
        todos = (part for part in parts if isinstance(part, Todo))
        today_items.todos += [
            todo for todo in todos if may_see(request.site, request.user, todo.path)
        ]
        today_items.panels += [part for part in parts if isinstance(part, Panel)]
    today_items.todos = join_backlog(today_items.todos, request.user.language)
    return today_items


def _of_both_bodies(
    request: PageRequest, today: Callable[[PageRequest], Iterable[Todo | Panel]]
) -> list[Todo | Panel]:
    """Collect a slice's to-dos in each of the user's workspaces, each path only once.

    Panels are taken only from the council's workspace.
    """
    parts: list[Todo | Panel] = []
    seen_paths: set[str] = set()
    for workspace in each_workspace(request):
        for part in call_in_workspace(workspace, lambda: list(today(request))):
            if isinstance(part, Panel):
                parts += [part] if workspace == COUNCIL_WORK else []
            elif workspace in workspaces_at(request, part.path) and part.path not in seen_paths:
                parts.append(_in_workspace(request, part, workspace))
        seen_paths = {part.path for part in parts if isinstance(part, Todo)}
    return parts


def _in_workspace(request: PageRequest, todo: Todo, workspace: str) -> Todo:
    """Return a to-do whose link opens this workspace. A delegation's to-do is labelled as such."""
    url = URL(todo.path)
    rule = request.site.pages.rule_for(url.path)
    if rule and "{id}" not in rule.path:  # the page of a row finds its workspace itself
        todo = replace(todo, path=str(url.include_query_params(workspace=workspace)))
    if workspace == COUNCIL_WORK:
        return todo
    return replace(todo, title=text(request.user.language, "delegation.todo", title=todo.title))
