"""What waits for whoever has assigned tasks: reports, requests for time, and what is overdue."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, literal, select, union_all

from hub.catalogue import text
from office.kit.rights import actor_of, permitted
from office.kit.today import Todo
from office.kit.written import number
from office.petitions.answering.telling import gist
from office.tasks.links import list_link
from office.tasks.records import COUNTED, PATH, overdue
from office.tasks.rights import DECIDE_REFERRED, READ
from office.tasks.tables import tasks
from office.tasks.views.conditions import WAITING, followed_by

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement

    from hub.web.asking import Ask

_LISTS = {
    "report": list_link(whose="followed", waiting="report"),
    "extension": list_link(whose="followed", waiting="extension"),
    "referred": list_link(waiting="referred"),
    "overdue": list_link(whose="followed", status="overdue"),
}


def _piles(ask: Ask) -> dict[str, ColumnElement[bool]]:
    own = followed_by(actor_of(ask)) & COUNTED
    return {
        "report": own & WAITING["report"],
        "extension": own & WAITING["extension"],
        "referred": permitted(actor_of(ask), DECIDE_REFERRED, tasks) & WAITING["referred"],
        "overdue": own & overdue(ask.today),
    }


def count(ask: Ask) -> int:
    piles = union_all(*(select(tasks.c.id).where(it) for it in _piles(ask).values())).subquery()
    with ask.site.office.connect() as connection:
        return connection.scalar(select(func.count(piles.c.id.distinct()))) or 0


def today(ask: Ask) -> Iterator[Todo]:
    """One todo a pile; a pile of one leads to its task."""
    if not ask.here.may(READ.allowed):
        return
    first = [func.min(it) for it in tasks.c["id", "title", "body", "due"]]
    piles = (select(literal(at), func.count(), *first).where(it) for at, it in _piles(ask).items())
    with ask.site.office.connect() as connection:
        found = connection.execute(union_all(*piles)).all()
    language = ask.here.language
    for pile, total, task, title, body, due in (it for it in found if it[1]):
        one = text(language, f"views.one_{pile}", body=body, title=gist(title))
        many = text(language, f"views.many_{pile}", count=number(language, total))
        yield Todo(
            title=one if total == 1 else many,
            path=f"{PATH}/{task}" if total == 1 else _LISTS[pile],
            act=text(language, f"views.act_{pile}"),
            due=due if pile == "overdue" else None,
        )
