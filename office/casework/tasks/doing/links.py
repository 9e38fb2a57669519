"""Links on which a body without an account works on one task, as long as it has a part in it.

A link belongs to a body, or to one person; a personal one works only while its address is that
person's mailbox.
"""

from msgspec import structs
from sqlalchemy import ColumnElement, Connection, exists, false, or_

from office.casework.assignments.contacts import people_of_lead
from office.casework.assignments.links import Links
from office.casework.tasks.doing.roles import GRACE
from office.casework.tasks.doing.tables import TaskLink, keys, links
from office.casework.tasks.rules import Status
from office.casework.tasks.store import (
    CORRECTABLE_SUBJECTS,
    COUNTED,
    IS_OPEN,
    find_task,
    helpers_of,
)
from office.casework.tasks.tables import Task, TaskHelper, helpers, tasks
from office.kit.link_keys import LinkKeys
from office.kit.notices.mail import RECEIVES_MAIL
from office.kit.notices.tables import mailbox
from office.kit.registry import implementations_of
from office.kit.rights.actors import people_in_units
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit

_IS_BODYS = links.c.person == ""
_IS_AT_OWN_ADDRESS = exists().where(
    mailbox.c.person == links.c.person, mailbox.c.address == links.c.address, RECEIVES_MAIL
)
_HELPS = (
    exists()
    .where(helpers.c.task == links.c.task, helpers.c.body == links.c.body)
    .correlate_except(helpers)
)
_ITS_TASK = (
    exists()
    .where(tasks.c.id == links.c.task, (tasks.c.body == links.c.body) | _HELPS)
    .correlate_except(tasks)
)


def _has_work(now: int) -> ColumnElement[bool]:
    """Return the condition that a link's body may report on its task, or could until just now."""
    correctable = implementations_of(CORRECTABLE_SUBJECTS)
    corrects = (tasks.c.status == Status.DONE) & or_(
        false(), *(tasks.c.subject.in_(query) for query in correctable)
    )
    return _ITS_TASK.where(IS_OPEN | corrects) | (links.c.taken_at > now - GRACE)


def _has_left(connection: Connection, link: TaskLink, now: int) -> bool:
    """Return whether a personal link's holder no longer works on the task for its body."""
    return bool(link.person) and body_served(connection, link.task, link.person, now) != link.body


def body_served(connection: Connection, task: int, person: str, now: int) -> str | None:
    """Return the lead or co-operating body for which a person works on a task today."""
    lead = find_task(connection, task, COUNTED)
    if lead is None:
        return None
    if person in people_of_lead(connection, lead, now):
        return lead.body
    bodies: list[Task | TaskHelper] = [lead, *helpers_of(connection, task)]
    for body in bodies:
        if person in people_in_units(connection, unit.c.id == body.unit, now):
            return body.body
    return None


LINKS = Links(
    kind="task",
    subject=links.c.task,
    keys=LinkKeys(keys, "/task"),
    has_work=_has_work,
    has_part=_ITS_TASK.where(COUNTED),
    has_left=_has_left,
    valid=_IS_BODYS | _IS_AT_OWN_ADDRESS,
    gets_news=_IS_BODYS,  # a personal link is mailed its person's notices instead
)


def as_helper(task: Task, helper: Body) -> Task:
    """Return the task with a co-operating body in the lead's place, for its links and notices."""
    return structs.replace(task, body=helper.body, unit=helper.unit, person="")
