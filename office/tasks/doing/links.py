"""Links on which a body without an account works on one task, as long as it has a part in it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import and_, select

from hub.meeting.base import Refused
from office.kit.link_keys import Keys
from office.tasks.doing.tables import keys, links

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import ColumnElement, Connection, Row

    Task = Mapping[Any, Any]

KEYS = Keys(keys, "/task")
MOST = 20  # for one task and body


def unrevoked(connection: Connection, *which: ColumnElement[bool]) -> list[Row[Any]]:
    found = select(links).where(links.c.revoked_at.is_(None), *which)
    return list(connection.execute(found.order_by(links.c.id)))


def as_helper(task: Task, helper: Task) -> Task:
    """Return the task with a co-operating body in the lead's place, for its links and notices."""
    return {**task, "body": helper["body"], "unit": helper["unit"], "person": ""}


def of_lead(task: Task) -> ColumnElement[bool]:
    return and_(links.c.task == task["id"], links.c.body == task["body"])


def grant(connection: Connection, task: Task, address: str, owner: str = "") -> int:
    """Return the lead's link for an address, or a new one."""
    held = unrevoked(connection, of_lead(task))
    if same := [one.id for one in held if one.address == address]:
        return int(same[0])
    if len(held) >= MOST:
        raise Refused("doing.many_links", limit=MOST)
    row = {"task": task["id"], "body": task["body"], "address": address, "owner": owner}
    return int(connection.execute(links.insert().values(row).returning(links.c.id)).scalar_one())


def mark(connection: Connection, *which: ColumnElement[bool], **values: int) -> None:
    connection.execute(links.update().where(links.c.revoked_at.is_(None), *which).values(values))


def opened_by(connection: Connection, key: str, now: int) -> Row[Any]:
    """Return the link of a key. A wrong, an expired and a revoked one look alike."""
    if found := unrevoked(connection, KEYS.opens(links, key, now)):
        return found[0]
    raise Refused("answering.link_closed")
