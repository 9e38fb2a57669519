"""Reminds the leads of some tasks by hand, and says who was reached."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.meeting.base import Refused
from office.kit.lists.page import ids_in
from office.kit.rendering import show
from office.tasks.records import PATH as TASKS
from office.tasks.reminders.reminding import OWED, R, T, give
from office.tasks.reminders.tables import reminded
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

PATH = f"{TASKS}/remind"
MOST = 200


def send(ask: Ask) -> Response:
    """Take the tasks as `task`. None is reminded twice on one day, whoever presses."""
    ids = sorted(set(ids_in(ask.ticked.get("task", ()))))
    if not 0 < len(ids) <= MOST:
        raise Refused("reminders.choose_tasks", limit=MOST)
    already = select(R.id).where(R.task == T.id, R.body == T.body, R.day == ask.today, R.reached)
    wanted = select(tasks).where(T.id.in_(ids), OWED, ~already.exists()).order_by(T.due, T.id)
    with write(ask.site.office) as connection:
        for task in connection.execute(wanted).mappings().all():
            unheard = reminded.delete().filter_by(task=task["id"], day=ask.today, step=None)
            connection.execute(unheard.where(~R.reached))
            give(connection, task, None, ask.now)
    return ask.go(f"{PATH}?tasks={'-'.join(map(str, ids))}")


def page(ask: Ask) -> Response:
    ids = ids_in(ask.query.get("tasks", "").split("-"))[:MOST]
    today = select(R.reached).where(R.task == T.id, R.body == T.body, R.day == ask.today)
    reached = today.order_by(R.id.desc()).limit(1).scalar_subquery().label("reached")
    found = select(T.id, T.code, T.title, T.body, T.due, reached).where(T.id.in_(ids))
    bodies = defaultdict[str, list[Any]](list)
    with ask.site.office.connect() as connection:
        for row in connection.execute(found.order_by(T.body_order, T.due, T.id)):
            bodies[row.body].append(row)
    count = sum(any(it.reached for it in rows) for rows in bodies.values())
    return show(ask, "reminders/reminded.html", bodies=bodies, count=count)
