"""Finds the first deadline whose tasks have no report yet, for the calendar's reminder button."""

from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import ColumnElement, Select, func, select

from hub.web.requests import PageRequest
from office.casework.tasks.doing.tables import links
from office.casework.tasks.permissions import decidable
from office.casework.tasks.reminders.tables import reminded
from office.casework.tasks.store import IS_OPEN, PATH
from office.casework.tasks.tables import tasks
from office.casework.tasks.views.scope import Scope
from office.council.units.tables import contacts
from office.kit.council.cached_sql import cached_sql
from office.kit.lists.listing import all_of
from office.kit.rights import Actor, actor_of
from office.kit.rights.ability import Action, can_act
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.tables import post, unit

CALENDAR = f"{PATH}/calendar"
REST = timedelta(days=7)  # before the same task is offered again
AT_ONCE = 100


class UnreportedDay(NamedTuple):
    """A day on which `due` open tasks must be done.

    `tasks` counts those for which a reminder may be sent, `bodies` counts their leads, and `ids`
    are the first `AT_ONCE` of them.
    """

    day: date
    due: int
    tasks: int
    bodies: int
    ids: list[int]


@cached_sql
def lately_reminded(today: date) -> ColumnElement[bool]:
    """Return the condition that a task's lead was reminded by hand in the last week."""
    own = reminded.c.task == tasks.c.id, reminded.c.body == tasks.c.body, reminded.c.step.is_(None)
    return select(reminded.c.id).where(*own, reminded.c.day > today - REST).exists()


@cached_sql
def _may_be_reminded(actor: Actor, today: date) -> ColumnElement[bool]:
    """Return the condition that the actor may remind a lead that has not yet reported.

    Overdue tasks are left out, because they are urged by letter. So are those of a body that has
    neither an account nor an address.
    """
    silent = tasks.c.reported_on.is_(None) & (tasks.c.due >= today)
    staffed = select(post.c.unit).join(unit).where(post_is_staffed(today))
    theirs = links.c.task == tasks.c.id, links.c.body == tasks.c.body
    mailed = select(links.c.id).where(*theirs, links.c.address != "", links.c.revoked_at.is_(None))
    named = (tasks.c.person != "") & can_act(
        Action.BE_NOTIFIED, tasks.c.person, today, tasks.c.unit
    )
    has_address = tasks.c.body.in_(select(contacts.c.name).where(contacts.c.address != ""))
    known = named | has_address | tasks.c.unit.in_(staffed) | mailed.exists()
    return silent & known & decidable(actor, today) & ~lately_reminded(today)


@cached_sql
def _first_day(where: ColumnElement[bool], first: date, last: date) -> Select[date]:
    return select(func.min(tasks.c.due)).where(where, tasks.c.due.between(first, last))


def first_unreported_day(
    request: PageRequest, scope: Scope, first: date, last: date
) -> UnreportedDay | None:
    """Return the first day in a range that has tasks whose leads may be reminded."""
    remindable, shown = _may_be_reminded(actor_of(request), request.today), (scope.where, IS_OPEN)
    if (day := request.db.scalar(_first_day(all_of(*shown, remindable), first, last))) is None:
        return None
    bodies = func.count(tasks.c.body.distinct()).filter(remindable)
    counts = select(func.count(), func.count().filter(remindable), bodies).select_from(tasks)
    due, silent, leads = request.db.execute(counts.where(*shown, tasks.c.due == day)).one()
    ids = select(tasks.c.id).where(*shown, remindable, tasks.c.due == day).order_by(tasks.c.id)
    return UnreportedDay(day, due, silent, leads, list(request.db.scalars(ids.limit(AT_ONCE))))
