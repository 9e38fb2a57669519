"""Notifies the people of a task. A notice quotes its code, title, lead and deadline."""

from collections.abc import Iterable
from typing import Any

from sqlalchemy import ColumnElement, Connection, select

from hub.clock import localtime
from hub.web.users import Site
from office.casework.assignments.contacts import people_of_lead, with_deputies
from office.casework.assignments.rules import is_pressing
from office.casework.tasks.doing.links import as_helper
from office.casework.tasks.doing.mail import mail_lead
from office.casework.tasks.permissions import giver_has_left
from office.casework.tasks.rules import OPEN
from office.casework.tasks.store import PATH, WORK, TaskSummary, helpers_of
from office.casework.tasks.tables import Task, tasks
from office.kit.changes import Change
from office.kit.database.records import Record, fetch_one
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices, undo_notices
from office.kit.rights.actors import people_in_units
from office.kit.rights.bodies import Body
from office.kit.rights.departures import office_staff, unit_heads
from office.kit.rights.tables import post, unit
from office.kit.tabular.cells import format_value
from office.kit.text import gist


class _Giver(Record, frozen=True):
    owner: str
    owner_unit: int | None
    session: int | None
    has_left: bool


def notify_lead(connection: Connection, task: Task, key: str, now: int, **more: Any) -> None:
    """Notify the person who is named, or else everybody in the lead body, and mail its links."""
    people = people_of_lead(connection, task, now)
    _notify_people(connection, people, WORK, task, key, now, more)
    mail_lead(connection, task, key, facts_of(task) | more, now, has_accounts=bool(people))


def notify_body(
    connection: Connection, body: Body, task: Task, key: str, now: int, **more: Any
) -> None:
    """Notify a body that does not lead the task. If it co-operates, mail its links too."""
    people = people_in_units(connection, unit.c.id == body.unit, now)
    _notify_people(connection, people, WORK, task, key, now, more)
    if any(helper.body == body.body for helper in helpers_of(connection, task.id)):
        helpers_task, facts = as_helper(task, body), facts_of(task) | more
        mail_lead(connection, helpers_task, key, facts, now, has_accounts=bool(people))


def notify_owner(tx: Change, task: Task, key: str, **more: Any) -> None:
    """Notify those who follow a task for its giver, except whoever makes the change."""
    site = tx.request.site if tx.request else None
    people = set(followers(tx.connection, task.id, tx.now, site)) - {tx.by.actor}
    _notify_people(tx.connection, sorted(people), PATH, task, key, tx.now, more)


def retire_requests(tx: Change, task: int, *which: ColumnElement[bool]) -> None:
    """Retire the unread notices of a task's bodies, or only those that match."""
    retire_notices(tx.connection, tx.now, notice.c.link == f"{WORK}/{task}", *which)


def undo(tx: Change, task: int, at: int) -> None:
    """Take back what the change at `at` did to the notices about a task."""
    undo_notices(tx.connection, at, notice.c.link.in_((f"{PATH}/{task}", f"{WORK}/{task}")))


def followers(
    connection: Connection, task_id: int, now: int, site: Site | None = None
) -> list[str]:
    """Return the giver and their deputies; if the giver has left, their head or else the Office."""
    today = localtime(now).date()
    query = select(
        *tasks.c["owner", "owner_unit", "session"], giver_has_left(today).label("has_left")
    ).where(tasks.c.id == task_id)
    giver = fetch_one(connection, _Giver, query)
    if not giver.has_left:
        return with_deputies(connection, giver.owner, now)
    if heads := list(connection.scalars(unit_heads(today).where(post.c.unit == giver.owner_unit))):
        return heads
    if site and giver.session in site.sessions.schedule().private:
        return []  # the Office may not read it
    return office_staff(connection, site, now)


def facts_of(task: Task | TaskSummary) -> dict[str, Any]:
    quoted = {"code": task.code, "title": gist(task.title), "body": task.body}
    return quoted | {"day": format_value(task.due)}


def _notify_people(
    connection: Connection,
    people: Iterable[str],
    parent_path: str,
    task: Task,
    key: str,
    now: int,
    more: dict[str, Any],
) -> None:
    """Send each person a notice that links to the task below `parent_path`.

    It is mailed at once if they must act before a near deadline, and otherwise next morning.
    """
    today = localtime(now).date()
    must_act = task.status in OPEN and (
        parent_path == WORK or key == "tasks.notice_extension_asked"
    )
    due = today if must_act and is_pressing(task.due, today) else None
    for person in people:
        notify(
            connection,
            person,
            key,
            now,
            link=f"{parent_path}/{task.id}",
            due=due,
            **facts_of(task) | more,
        )
