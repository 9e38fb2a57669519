"""Reminds the leads of some tasks by hand, and says who was reached."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from office.assignments.reminders import send_reminder
from office.kit.lists.page import parse_ids
from office.kit.rendering import render
from office.tasks.reminders.reminders import REMINDERS, R, T
from office.tasks.reminders.tables import reminded
from office.tasks.store import PATH as TASKS

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest

PATH = f"{TASKS}/remind"
MOST = 200


def send(request: PageRequest) -> Response:
    """Take the tasks as `task`. None is reminded twice on one day, whoever presses."""
    ids = sorted(set(parse_ids(request.form_lists.get("task", ()))))
    if not 0 < len(ids) <= MOST:
        raise UserError("reminders.choose_tasks", limit=MOST)
    already = select(R.id).where(
        R.task == T.id, R.body == T.body, R.day == request.today, R.reached
    )
    wanted = REMINDERS.items.where(T.id.in_(ids), ~already.exists()).order_by(T.due, T.id)
    with write(request.site.office) as connection:
        for task in connection.execute(wanted).mappings().all():
            unheard = reminded.delete().filter_by(task=task["id"], day=request.today, step=None)
            connection.execute(unheard.where(~R.reached))
            send_reminder(
                connection, REMINDERS, [task], "reminders.notice_by_hand", None, request.now
            )
    return request.redirect(f"{PATH}?tasks={'-'.join(map(str, ids))}")


def page(request: PageRequest) -> Response:
    ids = parse_ids(request.query.get("tasks", "").split("-"))[:MOST]
    today = select(R.reached).where(R.task == T.id, R.body == T.body, R.day == request.today)
    reached = today.order_by(R.id.desc()).limit(1).scalar_subquery().label("reached")
    query = select(T.id, T.code, T.title, T.body, T.due, reached).where(T.id.in_(ids))
    bodies = defaultdict[str, list[Any]](list)
    with request.site.office.connect() as connection:
        for row in connection.execute(query.order_by(T.body_order, T.due, T.id)):
            bodies[row.body].append(row)
    count = sum(any(entry.reached for entry in rows) for rows in bodies.values())
    return render(request, "reminders/reminded.html", bodies=bodies, count=count)
