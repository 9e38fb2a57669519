"""Reminds the leads of some tasks by hand, and says who was reached.

It is reached if it has a user account or an e-mail address to notify.
"""

from collections import defaultdict

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.assignments.kinds import load_owed
from office.casework.assignments.reminders import send_reminder
from office.casework.tasks.permissions import readable
from office.casework.tasks.reminders.reminders import REMINDERS, R, T
from office.casework.tasks.reminders.tables import reminded
from office.casework.tasks.store import PATH as TASKS
from office.casework.tasks.store import TaskSummary
from office.kit.database.records import fetch_all
from office.kit.lists.page import parse_ids
from office.kit.rendering import render
from office.kit.rights import actor_of

PATH = f"{TASKS}/remind"
MOST = 200


class _RemindedTask(TaskSummary, frozen=True):
    reached: bool | None  # by today's last reminder; None if it has had none today


def send(request: PageRequest) -> Response:
    """Remind the leads of the tasks in the form's field `task`.

    None is reminded twice on one day.
    """
    ids = sorted(set(parse_ids(request.form_lists.get("task", ()))))
    if not 0 < len(ids) <= MOST:
        raise UserError("reminders.choose_tasks", limit=MOST)
    already = select(R.id).where(
        R.task == T.id, R.body == T.body, R.day == request.today, R.reached
    )
    wanted = REMINDERS.items.where(T.id.in_(ids), ~already.exists()).order_by(T.due, T.id)
    with write(request.site.office) as connection:
        for task in load_owed(connection, wanted):
            unreached = reminded.delete().filter_by(task=task.id, day=request.today, step=None)
            connection.execute(unreached.where(~R.reached))
            send_reminder(
                connection, REMINDERS, [task], "reminders.notice_by_hand", None, request.now
            )
    return request.redirect(f"{PATH}?tasks={'-'.join(map(str, ids))}")


def page(request: PageRequest) -> Response:
    """Show for each task in the query whether today's reminder reached its lead."""
    ids = parse_ids(request.query.get("tasks", "").split("-"))[:MOST]
    today = select(R.reached).where(R.task == T.id, R.body == T.body, R.day == request.today)
    reached = today.order_by(R.id.desc()).limit(1).scalar_subquery().label("reached")
    query = select(T.id, T.code, T.title, T.body, T.due, reached)
    query = query.where(T.id.in_(ids), readable(actor_of(request)))
    bodies = defaultdict[str, list[_RemindedTask]](list)
    for task in fetch_all(request.db, _RemindedTask, query.order_by(T.body_order, T.due, T.id)):
        bodies[task.body].append(task)
    count = sum(any(task.reached for task in of_body) for of_body in bodies.values())
    return render(request, "reminders/reminded.html", bodies=bodies, count=count)
