"""Reminds the leads of one day's tasks who have not reported yet."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select

from office.kit.acts import act_once
from office.kit.lists.listing import day_of
from office.kit.rights import actor_of, permitted
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.tasks import telling
from office.tasks.doing.tables import links
from office.tasks.records import IS_OPEN, PATH
from office.tasks.rights import DECIDE
from office.tasks.tables import tasks
from office.tasks.views.scope import Scope
from office.tasks.views.tables import nudges

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

CALENDAR = f"{PATH}/calendar"
REST = timedelta(days=7)  # before the same task is offered again
AT_ONCE = 100


class Silent(NamedTuple):
    """The open tasks of a day, those of them that may be reminded of, and their leads."""

    day: date
    due: int
    tasks: int
    bodies: int


def lately_nudged(today: date) -> ColumnElement[bool]:
    own = nudges.c.task == tasks.c.id, nudges.c.body == tasks.c.body
    return select(nudges.c.id).where(*own, nudges.c.day > today - REST).exists()


def _to_nudge(ask: Ask) -> ColumnElement[bool]:
    """Overdue tasks are urged by letter, and not every body has an account or an address."""
    silent = tasks.c.reported_on.is_(None) & (tasks.c.due >= ask.today)
    staffed = select(post.c.unit).join(unit).where(post_in_force(ask.today))
    theirs = links.c.task == tasks.c.id, links.c.body == tasks.c.body
    mailed = select(links.c.id).where(*theirs, links.c.address != "", links.c.revoked_at.is_(None))
    known = (tasks.c.person != "") | tasks.c.unit.in_(staffed) | mailed.exists()
    return silent & known & permitted(actor_of(ask), DECIDE, tasks) & ~lately_nudged(ask.today)


def first_silent(
    connection: Connection, ask: Ask, scope: Scope, first: date, last: date
) -> Silent | None:
    fit, shown = _to_nudge(ask), (scope.where, IS_OPEN)
    days = select(func.min(tasks.c.due)).where(*shown, fit, tasks.c.due.between(first, last))
    if (day := connection.scalar(days)) is None:
        return None
    bodies = func.count(tasks.c.body.distinct()).filter(fit)
    counts = select(func.count(), func.count().filter(fit), bodies).select_from(tasks)
    return Silent(day, *connection.execute(counts.where(*shown, tasks.c.due == day)).one())


def nudge(ask: Ask) -> Response:
    day = day_of(ask.form.get("day", "")) or date.min
    with ask.site.office.connect() as connection:
        scope = Scope(connection, ask, ask.form.get("query", ""))
    found = select(tasks).where(scope.where, IS_OPEN, tasks.c.due == day, _to_nudge(ask))

    def remind(c: Change) -> int:
        rows = c.connection.execute(found.order_by(tasks.c.id).limit(AT_ONCE)).mappings().all()
        for task in rows:
            c.insert(nudges, task=task["id"], body=task["body"], day=ask.today)
            telling.tell_lead(c.connection, task, "views.notice_nudged", c.now)
        return len(rows)

    count, week = act_once(ask, remind), day_of(ask.form.get("week", "")) or ask.today
    return ask.go(f"{CALENDAR}?week={week}&nudged={count}&{scope.selection.query()}")
