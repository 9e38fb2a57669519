"""Lists the tasks given from a source, for the source's own page and for the page of to-dos."""

from collections.abc import Callable, Iterator
from datetime import date
from itertools import islice
from typing import NamedTuple
from urllib.parse import quote

from sqlalchemy import ColumnElement, Connection, Select, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks.giving.sheet import State
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.giving.tables import drafts
from office.casework.tasks.permissions import GIVE, READ
from office.casework.tasks.store import COUNTED, PATH, TASKS
from office.casework.tasks.tables import Task, tasks
from office.decisions.opinions.decisions.rules import RESOLUTION_PAPER
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import current_workspace
from office.kit.database.records import fetch_all
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.kit.rights import actor_of
from office.kit.today import Todo
from office.kit.workspaces import serves_delegation

MOST_TODOS = 5
NEW = f"{PATH}/new"
# Says whether a subject is the work of the council or of the National Assembly delegation.
SUBJECT_WORKSPACE = Hook[Callable[[Connection, str], str]]()


class Part(NamedTuple):
    """The tasks of one subject, and the number of its rows that are `held` back.

    `address` is the page that gives more. It is empty if this user can give none for the subject.
    """

    address: str
    tasks: list[Task]
    held: int


class AssignedTasks(NamedTuple):
    """What the macros of `giving/parts.html` draw."""

    parts: dict[str, Part]  # by the end of the subject: an article's number, a promise's id
    address: str  # for all parts at once
    today: date


def address_of(subject: str) -> str:
    return f"{NEW}?subject={quote(subject, safe=':')}"


def open_drafts_of(person: str) -> ColumnElement[bool]:
    return (drafts.c.owner == person) & (drafts.c.state == State.OPEN)


def assigned_tasks_for(
    request: PageRequest, subject: str, *, in_parts: bool = False
) -> AssignedTasks:
    """Return the tasks that were given from a subject, for the subject's own page.

    With `in_parts` the subject is a whole resolution, whose articles have the tasks.
    """
    offered = [
        passage.origin.subject for passage in passages_of(request.db, subject, actor_of(request))
    ]
    condition = tasks.c.subject == subject
    if in_parts:
        condition = tasks.c.subject.startswith(f"{subject}:", autoescape=True)
    parts = parts_of(request, offered, condition)
    whole = any(part.address for part in parts.values())
    return AssignedTasks(parts, address_of(subject) if whole else "", request.today)


def tasks_of_paper(request: PageRequest, subject: str) -> AssignedTasks | None:
    """Return the tasks of a resolution that was adopted in writing, and None for other papers."""
    is_source = subject.startswith(f"{RESOLUTION_PAPER}:")
    return assigned_tasks_for(request, subject) if is_source else None


def parts_of(
    request: PageRequest, offered: list[str], condition: ColumnElement[bool]
) -> dict[str, Part]:
    """Group the tasks that meet a condition by the last part of their subject.

    `offered` are the subjects from which tasks can be given, whether or not they have any.
    """
    if not request.user.may(READ.allowed):
        return {}
    offered = offered if request.user.may(GIVE.allowed) else []
    counted = select(drafts.c.subject, func.count()).group_by(drafts.c.subject)
    counted = counted.where(drafts.c.subject.in_(offered), drafts.c.state == State.OPEN)
    held = {row[0]: row[1] for row in request.db.execute(counted)}
    parts = {value: Part(address_of(value), [], held.get(value, 0)) for value in offered}
    for task in fetch_all(request.db, Task, TASKS.where(condition, COUNTED).order_by("id")):
        parts.setdefault(task.subject, Part("", [], 0)).tasks.append(task)
    return {subject.rpartition(":")[2]: part for subject, part in parts.items()}


@cached_sql
def _drafts_by_subject(person: str) -> Select[str, int, str]:
    """Select each subject in which a person has rows held back, their count and a title."""
    query = select(drafts.c.subject, func.count(), func.min(drafts.c.title))
    query = query.where(open_drafts_of(person)).group_by(drafts.c.subject)
    return query.order_by(func.min(drafts.c.id))


def today(request: PageRequest) -> Iterator[Todo]:
    held = request.db.execute(_drafts_by_subject(request.session.person)).all()
    finders = implementations_of(SUBJECT_WORKSPACE) if serves_delegation(request) else ()
    here = current_workspace()
    own = (row for row in held if all(of(request.db, row.subject) == here for of in finders))
    rows = list(islice(own, MOST_TODOS))
    for subject, count, detail in rows:
        title, action = (
            text(request.user.language, f"giving.todo_{value}", count=count)
            for value in ("title", "act")
        )
        yield Todo(title=title, path=address_of(subject), act=action, detail=detail)
