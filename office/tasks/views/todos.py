"""What waits for whoever has assigned tasks: reports, requests for time, and what is overdue."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, literal, select, union_all

from hub.catalogue import text
from office.kit.council.workspace_sql import in_workspace
from office.kit.formats import format_number
from office.kit.rights import actor_of, permitted
from office.kit.text import gist
from office.kit.today import Todo
from office.tasks.links import list_link
from office.tasks.permissions import DECIDE, DECIDE_REFERRED, READ
from office.tasks.store import COUNTED, PATH, overdue
from office.tasks.tables import tasks
from office.tasks.views.conditions import WAITING, followed_by

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement

    from hub.web.requests import PageRequest

_LISTS = {
    "report": list_link(whose="followed", waiting="report"),
    "extension": list_link(whose="followed", waiting="extension"),
    "referred": list_link(waiting="referred"),
    "source": list_link(whose="followed", waiting="source"),
    "overdue": list_link(whose="followed", status="overdue"),
}


def _piles(request: PageRequest) -> dict[str, ColumnElement[bool]]:
    own = followed_by(actor_of(request)) & COUNTED & in_workspace(tasks)
    return {
        "report": own & WAITING["report"],
        "extension": own & WAITING["extension"],
        "referred": permitted(actor_of(request), DECIDE_REFERRED, tasks) & WAITING["referred"],
        "source": permitted(actor_of(request), DECIDE, tasks) & WAITING["source"],
        "overdue": own & overdue(request.today),
    }


def count(request: PageRequest) -> int:
    piles = union_all(
        *(select(tasks.c.id).where(condition) for condition in _piles(request).values())
    ).subquery()
    with request.site.office.connect() as connection:
        return connection.scalar(select(func.count(piles.c.id.distinct()))) or 0


def today(request: PageRequest) -> Iterator[Todo]:
    """One todo a pile; a pile of one leads to its task."""
    if not request.user.may(READ.allowed):
        return
    first = [func.min(column) for column in tasks.c["id", "title", "body", "due"]]
    piles = (
        select(literal(at), func.count(), *first).where(condition)
        for at, condition in _piles(request).items()
    )
    with request.site.office.connect() as connection:
        rows = connection.execute(union_all(*piles)).all()
    language = request.user.language
    lists = dict(_LISTS)
    if request.user.may(DECIDE.all):  # they see everybody's, since people leave
        lists["source"] = list_link(waiting="source")
    for pile, total, task, title, body, due in (row for row in rows if row[1]):
        one = text(language, f"views.one_{pile}", body=body, title=gist(title))
        many = text(language, f"views.many_{pile}", count=format_number(language, total))
        yield Todo(
            title=one if total == 1 else many,
            path=f"{PATH}/{task}" if total == 1 else lists[pile],
            act=text(language, f"views.act_{pile}"),
            due=due if pile in ("overdue", "extension", "referred") else None,
        )
