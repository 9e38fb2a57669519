"""Whose a task is and what it waits for, in SQL, alike for every view."""

from datetime import date

from sqlalchemy import ColumnElement, case, select

from hub.web.requests import PageRequest
from office.casework.tasks.permissions import READ, assigned_to, readable, with_inherited
from office.casework.tasks.rules import ExtensionState
from office.casework.tasks.store import TO_JUDGE, TO_REVIEW, overdue
from office.casework.tasks.tables import extensions, tasks
from office.kit.council.cached_sql import cached_sql
from office.kit.rights import Actor, Policy, actor_of

_FOLLOW = Policy(mine=READ.all, unit_column="owner_unit")


def _extension(state: ExtensionState) -> ColumnElement[bool]:
    return tasks.c.id.in_(select(extensions.c.task).where(extensions.c.state == state))


WAITING: dict[str, ColumnElement[bool]] = {
    "report": TO_JUDGE,
    "extension": _extension(ExtensionState.ASKED),
    "referred": _extension(ExtensionState.REFERRED),
    "source": TO_REVIEW,
}


def visible(request: PageRequest) -> ColumnElement[bool]:
    return readable(actor_of(request))


@cached_sql
def followed_by(actor: Actor, day: date) -> ColumnElement[bool]:
    """Return the condition that somebody follows a task.

    They do if they gave it, stand in for its giver, or took it over from a leaver. The CASE keeps
    SQLite from the owner's index: one clerk may have given nearly all tasks.
    """
    return case((with_inherited(actor, _FOLLOW, day), 1), else_=0) == 1


def whose(actor: Actor, day: date) -> dict[str, ColumnElement[bool]]:
    return {"mine": assigned_to(actor), "followed": followed_by(actor, day)}


@cached_sql
def calendar_day(today: date) -> ColumnElement[date]:
    """Return the day on which the calendar shows a task: its deadline, or today if overdue."""
    return case((overdue(today), today), else_=tasks.c.due)
