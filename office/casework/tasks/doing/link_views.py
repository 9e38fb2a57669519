"""The office's page of a task's links: it mails, copies and revokes them."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.assignments.contacts import people_of_lead
from office.casework.assignments.kinds import Helping
from office.casework.assignments.link_panel import LinkPanel, LinkTarget
from office.casework.tasks import notifications, store
from office.casework.tasks.doing.access import ENTER
from office.casework.tasks.doing.links import LINKS, as_helper
from office.casework.tasks.doing.mail import OUTBOX
from office.casework.tasks.doing.reach import locked_out
from office.casework.tasks.rules import OPEN
from office.casework.tasks.tables import Task, helpers, tasks
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, require
from office.kit.rights.bodies import Body


def describe_reach(request: PageRequest, task: Task) -> dict[str, Any]:
    """Return how the lead hears of a task: its accounts, its links and the last mail to each."""
    deliveries = LINK_PANEL.deliveries(request.db, task.id, task.body, request.now)
    people = people_of_lead(request.db, task, request.now)
    names = locked_out(request.db, request.site, people)
    return deliveries | {"accounts": len(people), "locked_out": names}


def page(request: PageRequest, links: dict[str, Any] | None = None) -> Response:
    """Show a task's links. `links` replaces the panel's values, as after a submitted form."""
    links = links or LINK_PANEL.context(request)
    task = _get_task_for_body(request.db, request)
    bodies = [store.get_task(request.db, task.id).body]
    bodies += [helper.body for helper in store.helpers_of(request.db, task.id)]
    context = {
        "task": task,
        "links": links,
        "bodies": bodies,
        "reach": describe_reach(request, task),
    }
    return render(request, "doing/link.html", form=links["form"], **context)


def act(request: PageRequest) -> Response:
    return LINK_PANEL.handle(request, page)


def _get_task_for_body(connection: Connection, request: PageRequest) -> Task:
    """Return the task, with the co-operating body that the query names in the lead's place."""
    task = require(
        actor_of(request), ENTER, store.get_task(connection, parse_id(request.path["id"]))
    )
    if (name := request.query.get("body") or task.body) == task.body:
        return task
    for helper in store.helpers_of(connection, task.id):
        if helper.body == name:
            return as_helper(task, Body(helper.body, helper.unit))
    raise UserError("tasks.moved_on")


def _link_target(connection: Connection, request: PageRequest) -> LinkTarget:
    """Return the task and the body whose links the panel manages, and whether it may add any."""
    task = _get_task_for_body(connection, request)
    return LinkTarget(
        subject=task.id,
        body=task.body,
        addressee=task.body,
        facts=notifications.facts_of(task),
        is_open=task.status in OPEN or store.is_correctable(connection, task),
    )


def _helped_tasks(connection: Connection, body: str) -> Sequence[int]:
    query = (
        select(tasks.c.id).join_from(tasks, helpers).where(store.IS_OPEN, helpers.c.body == body)
    )
    return connection.scalars(query).all()


def _mail_helper(tx: Change, task: int, link: int) -> None:
    facts = notifications.facts_of(store.get_task(tx.connection, task))
    OUTBOX.post(tx.connection, link, LINK_PANEL.notice, facts, tx.now)


LINK_PANEL = LinkPanel(LINKS, OUTBOX, "doing.notice_link", _link_target)
HELPING = Helping(_helped_tasks, _mail_helper)
