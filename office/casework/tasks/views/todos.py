"""What waits for whoever has assigned tasks: reports, requests for time, and what is overdue."""

from collections.abc import Iterator
from datetime import date
from typing import Any
from urllib.parse import quote

from sqlalchemy import ColumnElement, CompoundSelect, Select, func, literal, select, union_all

from hub.auth import accounts, identities
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks.importing.importer import IMPORTER
from office.casework.tasks.links import list_link
from office.casework.tasks.permissions import (
    DECIDE,
    DECIDE_REFERRED,
    READ,
    decidable,
    giver_has_left,
)
from office.casework.tasks.store import BACKLOG, COUNTED, HANDED_IN_ON, PATH, overdue
from office.casework.tasks.tables import tasks
from office.casework.tasks.views.conditions import WAITING, followed_by
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.formats import format_number
from office.kit.rights import Actor, actor_of, permitted
from office.kit.roles import CARD_ISSUERS
from office.kit.text import gist
from office.kit.today import Todo

_LISTS = {
    "report": list_link(whose="followed", waiting="report"),
    "extension": list_link(whose="followed", waiting="extension"),
    "referred": list_link(waiting="referred"),
    "source": list_link(whose="followed", waiting="source"),
    "overdue": list_link(whose="followed", status="overdue", backlog="no"),
    "backlog": list_link(whose="followed", backlog="yes"),
}


def _groups(actor: Actor, day: date) -> dict[str, ColumnElement[bool]]:
    """Return the condition of each group of tasks that waits for somebody.

    They wait for a verdict on a report, a decision on more time ("referred" if the leaders must
    take it) or a review of their changed source, or are overdue ("backlog" if already so at their
    import).
    """
    own = followed_by(actor, day) & COUNTED & in_workspace(tasks)
    return {
        "report": own & WAITING["report"],
        "extension": own & WAITING["extension"],
        "referred": permitted(actor, DECIDE_REFERRED, tasks) & WAITING["referred"],
        "source": decidable(actor, day) & WAITING["source"],
        "overdue": own & overdue(day) & ~BACKLOG,
        "backlog": own & BACKLOG,
    }


@cached_sql
def _total(actor: Actor, day: date) -> Select[int]:
    groups = union_all(
        *(select(tasks.c.id).where(condition) for condition in _groups(actor, day).values())
    ).subquery()
    return select(func.count(groups.c.id.distinct()))


def count(request: PageRequest) -> int:
    return request.db.scalar(_total(actor_of(request), request.today)) or 0


@cached_sql
def _summaries(actor: Actor, day: date) -> CompoundSelect[*tuple[Any, ...]]:
    """Select each group's name and count, and the columns of its task if it has only one."""
    first = [func.min(column) for column in tasks.c["id", "title", "body"]]
    due = func.min(tasks.c.due).filter(HANDED_IN_ON.is_(None) | overdue(day))
    groups = (
        select(literal(at), func.count(), *first, due).where(condition)
        for at, condition in _groups(actor, day).items()
    )
    return union_all(*groups)


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield one to-do for each group. A group with a single task links to that task."""
    if not request.user.may(READ.allowed):
        return
    yield from IMPORTER.today(request)
    if request.user.may(CARD_ISSUERS):
        yield from _givers_without_password(request)
    rows = request.db.execute(_summaries(actor_of(request), request.today)).all()
    language = request.user.language
    lists = dict(_LISTS)
    if request.user.may(DECIDE.all):  # they see everybody's, since people leave
        lists["source"] = list_link(waiting="source")
    for group, total, task, title, body, due in (row for row in rows if row[1]):
        many = text(language, f"views.many_{group}", count=format_number(language, total))
        is_single = total == 1 and group != "backlog"
        one = is_single and text(language, f"views.one_{group}", body=body, title=gist(title))
        yield Todo(
            title=one or many,
            path=f"{PATH}/{task}" if is_single else lists[group],
            act=text(language, f"views.act_{group}"),
            due=due if group in ("overdue", "extension", "referred", "backlog") else None,
            backlog=group == "backlog",
        )


@cached_sql
def _awaited_givers(day: date) -> Select[str, int]:
    """Select each giver who is still there, and how many tasks wait for their decision."""
    waits = COUNTED & (WAITING["report"] | WAITING["extension"]) & ~giver_has_left(day)
    query = select(tasks.c.owner, func.count()).where(waits, in_workspace(tasks))
    return query.group_by(tasks.c.owner)


def _givers_without_password(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each giver who cannot open the reports and requests that wait for them."""
    waiting = dict(request.db.execute(_awaited_givers(request.today)).all())
    waiting.pop(request.session.person, None)
    if not waiting:
        return
    auth, language = request.site.auth, request.user.language
    names = accounts.names(auth)
    for person in sorted(waiting.keys() & identities.without_password(auth, request.now)):
        yield Todo(
            title=text(language, "views.no_password", name=names[person], count=waiting[person]),
            path=f"/office/people/{quote(person)}",
            act=text(language, "views.act_no_password"),
        )
