"""The list of all that a body owes, its filters, its counts and its lines on today's page.

A view is a named filter of a list, such as "owed".
"""

from collections.abc import Iterator, Mapping
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Connection, Select, func, literal, select, union_all
from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.assignments.kinds import Worklist, assignment_kinds
from office.kit.database.records import Record, fetch_all
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.search.sources import joined
from office.kit.text import gist
from office.kit.today import Todo

PATH = "/office/assignments"
PAGE_SIZE = 25
NAMED_TODAY = 3  # of each kind


class Selection(NamedTuple):
    kind: Worklist
    condition: ColumnElement[bool]


class _PressingItem(Record, frozen=True):
    """An owed item on today's page. `total` counts all that are owed of its kind."""

    id: int
    code: str
    title: str
    deadline: date | None
    is_urgent: bool
    total: int


def index(request: PageRequest) -> Response:
    owed = [_owed(kind, request) for kind in _worklists(request)]
    total = sum(_count(request.db, selection) for selection in owed)
    page = _page(request, owed, "owed", total)
    return render(request, "assignments/list.html", kind=None, home=PATH, **page)


def filtered(kind: Worklist, request: PageRequest) -> Response:
    actor = actor_of(request)
    context = list_context(request, kind, kind.visible(actor), kind.views(actor))
    return render(request, f"{kind.prefix}/list.html", 200, home=kind.path, **context)


def list_context(
    request: PageRequest,
    kind: Worklist,
    visible: ColumnElement[bool],
    views: Mapping[str, ColumnElement[bool]],
) -> dict[str, Any]:
    view = request.query.get("view", "")
    if view not in views:
        view = "owed"
    selections = {name: Selection(kind, visible & condition) for name, condition in views.items()}
    counts = {name: _count(request.db, selection) for name, selection in selections.items()}
    page = _page(request, [selections[view]], view, counts[view])
    return page | {"kind": kind, "counts": counts}


def count_owed(kind: Worklist, request: PageRequest) -> int:
    return _count(request.db, _owed(kind, request))


def today(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    for kind in _worklists(request):
        query = select(
            *kind.table.c["id", "code"],
            kind.title.label("title"),
            kind.due.label("deadline"),
            kind.urgent.label("is_urgent"),
            func.count().over().label("total"),
        ).where(_owed(kind, request).condition)
        query = query.order_by(*_by_deadline(query.selected_columns)).limit(NAMED_TODAY + 1)
        items = fetch_all(request.db, _PressingItem, query)
        for item in items[:NAMED_TODAY]:
            code = kind.format_code(item.code)
            yield Todo(
                title=gist(item.title) or code,
                detail=joined(t(f"{kind.prefix}.title"), code),
                path=f"{kind.path}/{item.id}",
                act=t(kind.action),
                due=item.deadline,
                urgent=item.is_urgent,
            )
        for item in items[NAMED_TODAY:]:
            title = t(f"{kind.prefix}.todo_more", count=item.total - NAMED_TODAY)
            yield Todo(
                title=title, path=kind.path, act=t("assignments.open_list"), due=item.deadline
            )


def _worklists(request: PageRequest) -> list[Worklist]:
    return [kind.worklist for kind in assignment_kinds() if request.user.may(kind.worklist.allowed)]


def _owed(kind: Worklist, request: PageRequest) -> Selection:
    actor = actor_of(request)
    return Selection(kind, kind.visible(actor) & kind.views(actor)["owed"])


def _count(connection: Connection, selection: Selection) -> int:
    query = select(func.count()).select_from(selection.kind.table).where(selection.condition)
    return connection.execute(query).scalar_one()


def _by_deadline(columns: Any) -> list[ColumnElement[Any]]:
    return [columns.is_urgent.desc(), columns.deadline.asc().nulls_last(), columns.id]


def _page(
    request: PageRequest, selections: list[Selection], view: str, total: int
) -> dict[str, Any]:
    """Return the template's values for one page of the list.

    The page is sorted and cut by ids and deadlines alone. Each kind then loads its rows of it.
    """
    paginator = Paginator(request, total, PAGE_SIZE, first=0)
    keys = _sorted_keys(request.db, selections, view, paginator.offset) if total else []
    rows = {}
    for kind, _ in selections:
        ids = [id for prefix, id in keys if prefix == kind.prefix]
        for row in kind.load(request, request.db, ids) if ids else ():
            rows[kind.prefix, row["id"]] = (kind, row)
    return {
        "rows": [rows[key] for key in keys if key in rows],
        "view": view,
        "total": total,
        "paginator": paginator,
        "today": request.today,
        "gist": gist,
    }


def _sorted_keys(
    connection: Connection, selections: list[Selection], view: str, start: int
) -> list[tuple[str, int]]:
    query: Select[*tuple[Any, ...]]
    kind, condition = selections[0]
    if view in kind.orders:
        query = select(literal(kind.prefix), kind.table.c.id).where(condition)
        query = query.order_by(*kind.orders[view])
    else:
        parts = (
            select(
                literal(kind.prefix).label("prefix"),
                kind.table.c.id,
                kind.due.label("deadline"),
                kind.urgent.label("is_urgent"),
            ).where(condition)
            for kind, condition in selections
        )
        items = union_all(*parts).subquery().c
        query = select(items.prefix, items.id).order_by(*_by_deadline(items), items.prefix)
    return [(prefix, id) for prefix, id in connection.execute(query.limit(PAGE_SIZE).offset(start))]
