"""Tells the people of a task. A notice quotes its code, title, lead and deadline."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from office.kit.notices import notify
from office.kit.rights.actors import deputy_in_force, people_of
from office.kit.rights.tables import deputy, post, unit
from office.kit.tables.cells import written
from office.petitions.answering.telling import gist
from office.tasks.doing.links import as_helper
from office.tasks.doing.mailing import mail_lead
from office.tasks.records import PATH, WORK, helpers_of

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from sqlalchemy import Connection

    from office.kit.changes import Change

    Task = Mapping[Any, Any]


def tell_lead(connection: Connection, task: Task, key: str, now: int, **more: Any) -> None:
    """Tell the person who is named, or else everybody in the lead body; and mail its links."""
    people = people_of_lead(connection, task, now)
    _tell(connection, people, WORK, task, key, now, more)
    mail_lead(connection, task, key, facts_of(task) | more, now, has_accounts=bool(people))


def people_of_lead(connection: Connection, task: Task, now: int) -> list[str]:
    if task["person"]:
        return with_deputies(connection, task["person"], now)
    return people_of(connection, unit.c.id == task["unit"], now)


def tell_body(
    connection: Connection, body: Task, task: Task, key: str, now: int, **more: Any
) -> None:
    """Tell a body that does not lead; if it co-operates, mail its links too."""
    people = people_of(connection, unit.c.id == body["unit"], now)
    _tell(connection, people, WORK, task, key, now, more)
    if any(one["body"] == body["body"] for one in helpers_of(connection, task["id"])):
        theirs, facts = as_helper(task, body), facts_of(task) | more
        mail_lead(connection, theirs, key, facts, now, has_accounts=bool(people))


def tell_owner(c: Change, task: Task, key: str, **more: Any) -> None:
    people = set(with_deputies(c.connection, task["owner"], c.now)) - {c.by.actor}
    _tell(c.connection, sorted(people), PATH, task, key, c.now, more)


def with_deputies(connection: Connection, person: str, now: int) -> list[str]:
    standing_in = select(deputy.c.person).join_from(deputy, post).distinct()
    today = post.c.person == person, deputy_in_force(hall_time(now).date())
    return [person, *connection.scalars(standing_in.where(*today))]


def facts_of(task: Task) -> dict[str, Any]:
    quoted = {"code": task["code"], "title": gist(task["title"]), "body": task["body"]}
    return quoted | {"day": written(task["due"])}


def _tell(
    connection: Connection,
    people: Iterable[str],
    below: str,
    task: Task,
    key: str,
    now: int,
    more: dict[str, Any],
) -> None:
    """No `due` is given, so that these go into the day's one mail."""
    for person in people:
        notify(connection, person, key, now, link=f"{below}/{task['id']}", **facts_of(task) | more)
