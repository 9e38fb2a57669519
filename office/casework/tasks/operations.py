"""Gives a task, hands it to another lead, and ends it. The caller checks the rights."""

from collections.abc import Iterable
from datetime import date
from typing import TypedDict

from msgspec import Struct, structs
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from office.casework.assignments.contacts import people_of_lead
from office.casework.tasks import notifications, store
from office.casework.tasks.detail.rules import status_after_reopening
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import (
    OPEN,
    UNDECIDED,
    ExtensionState,
    Source,
    Status,
    check_open,
    code_of,
)
from office.casework.tasks.tables import Task, extensions, helpers, tasks
from office.kit.changes import Change, history
from office.kit.database.records import fetch_first
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices
from office.kit.numbering import take_number
from office.kit.rights import INSIDE, actor
from office.kit.rights.actors import people_in_units
from office.kit.rights.bodies import Body
from office.kit.rights.groups import GROUPS
from office.kit.rights.tables import unit


class NewTask(Struct, frozen=True, kw_only=True):
    title: str
    lead: Body
    due: date
    due_basis: str = ""
    helping: tuple[Body, ...] = ()
    person: str = ""
    product: str = ""
    amount: int | None = None
    amount_of: str = ""
    given_on: date | None = None  # today, unless it is entered late


def give(tx: Change, origin: Origin, new: NewTask) -> int:
    """Store a task, notify its bodies, and return its id."""
    task_id = enter(tx, origin, new)
    notifications.notify_lead(
        tx.connection, store.get_task(tx.connection, task_id), "tasks.notice_given", tx.now
    )
    set_helpers(tx, task_id, new.helping)
    return task_id


def enter(
    tx: Change,
    origin: Origin,
    new: NewTask,
    *,
    status: str = Status.NOT_DONE,
    remark: str = "",
    first_due: date | None = None,
    reported_on: date | None = None,
    done_on: date | None = None,
    imported_on: date | None = None,
) -> int:
    """Store a task under the next number, and return its id. Nobody is notified."""
    number = take_number(tx.connection, tasks.c.number)
    values = (
        empty_text_values(tasks) | structs.asdict(origin) | structs.asdict(new) | new.lead._asdict()
    )
    del values["lead"], values["helping"]
    values |= {"number": number, "code": code_of(number), "status": status, "remark": remark}
    values.update(giver(tx, tx.by.actor), first_due=first_due or new.due)
    values.update(reported_on=reported_on, done_on=done_on, imported_on=imported_on)
    values["given_on"] = new.given_on or localtime(tx.now).date()
    return int(tx.insert(tasks, **values | derived_values(tasks, values)))


def set_helpers(tx: Change, task_id: int, bodies: Iterable[Body]) -> None:
    """Make these the co-operating bodies, and tell the new ones. The lead is never among them."""
    task = store.get_task(tx.connection, task_id)
    wanted = {entry.body: entry for entry in bodies if entry.body and entry.body != task.body}
    for helper in store.helpers_of(tx.connection, task_id):
        if wanted.pop(helper.body, None) is None:
            tx.delete(helpers, helper.id)
            people = people_in_units(tx.connection, unit.c.id == helper.unit, tx.now)
            asked = notice.c.key == "tasks.notice_helping"
            notifications.retire_requests(tx, task_id, asked, notice.c.person.in_(people))
    for body in wanted.values():
        tx.insert(helpers, task=task_id, **body._asdict())
        notifications.notify_body(tx.connection, body, task, "tasks.notice_helping", tx.now)


def reassign(
    tx: Change, task_id: int, lead: Body, person: str = "", *, in_error: bool = False
) -> None:
    """Give an open task to another lead or person, and notify both leads.

    The deadline stays, and so does all that the former lead has reported or drafted. A missed
    deadline also stays in the former lead's figures, unless it got the task `in_error`.
    """
    task = store.get_task(tx.connection, task_id)
    check_open(task.status)
    if (task.body, task.unit, task.person) == (*lead, person):
        return
    former = people_of_lead(tx.connection, task, tx.now)
    notifications.retire_requests(tx, task_id, notice.c.person.in_(former))
    if task.body != lead.body:
        _record_missed_deadline(tx, task, lead, in_error=in_error)
        lapse_extensions(tx, task_id)
        notifications.notify_lead(tx.connection, task, "tasks.notice_taken", tx.now)
    store.amend(tx, task_id, **lead._asdict(), person=person)
    helping = store.helpers_of(tx.connection, task_id)
    set_helpers(tx, task_id, (Body(entry.body, entry.unit) for entry in helping))
    notifications.notify_lead(
        tx.connection, store.get_task(tx.connection, task_id), "tasks.notice_given", tx.now
    )


def change_giver(tx: Change, task_id: int, person: str) -> None:
    """Let somebody else follow a task and decide on its reports, and tell them."""
    task = store.get_task(tx.connection, task_id)
    store.amend(tx, task_id, **giver(tx, person, task.owner_unit))
    if task.owner != person:
        notifications.notify_owner(
            tx, store.get_task(tx.connection, task_id), "tasks.notice_handed_over"
        )


def _record_missed_deadline(tx: Change, task: Task, lead: Body, *, in_error: bool) -> None:
    """Keep a missed deadline in the figures of the lead that is about to lose the task.

    This stores a second, ended task for that body. It is withdrawn if the task comes back.
    """
    path = f"{store.PATH}/{task.id}"
    query = store.TASKS.filter_by(status=Status.NOT_IMPLEMENTED, source_path=path)
    remark = text("vi", "tasks.handed_to", body=lead.body)
    if earlier := fetch_first(tx.connection, Task, query):
        if earlier.body == lead.body:  # the task itself counts for this body again
            store.amend(tx, earlier.id, status=Status.WITHDRAWN, remark=remark)
        return
    if not store.has_missed_deadline(task, localtime(tx.now).date()):
        return
    if in_error:  # the history shows who said so
        store.amend(tx, task.id, remark=text("vi", "tasks.given_in_error", reason=task.body))
        return
    # The work goes on, so its source still has one task. But each supervised body owes a report.
    subject = task.subject if task.source == Source.OUTLINE else f"handover:{task.id}"
    origin = Origin(source=task.source, subject=subject, source_title=task.code, source_path=path)
    missed = NewTask(
        title=text("vi", "tasks.missed_before_handover", code=task.code),
        lead=Body(task.body, task.unit),
        due=task.first_due,
        given_on=task.given_on,
    )
    enter(tx, origin, missed, status=Status.NOT_IMPLEMENTED, remark=remark)


def cancel(tx: Change, task_id: int, reason: str, *, in_error: bool = False) -> Status:
    """End an open task that is no longer wanted, and return its new status.

    If its lead has missed the deadline, it ends as not implemented and still counts. Otherwise it
    is withdrawn. Pass `in_error` only when a person states that the body never owed the work.
    """
    task = store.get_task(tx.connection, task_id)
    check_open(task.status)
    missed = store.has_missed_deadline(task, localtime(tx.now).date())
    status = Status.NOT_IMPLEMENTED if missed and not in_error else Status.WITHDRAWN
    remark = text("vi", "tasks.given_in_error", reason=reason) if in_error else reason
    set_status(tx, task_id, status, remark)
    return status


def reopen(tx: Change, task_id: int, reason: str) -> None:
    """Open an ended task again, and restore a request for more time that lapsed at its end."""
    task = store.get_task(tx.connection, task_id)
    if task.status in OPEN:
        raise UserError("tasks.moved_on")
    past = history(tx.connection, tasks, task_id)
    statuses = [revision.after["status"] for revision in past if revision.after]
    set_status(tx, task_id, status_after_reopening([*statuses, task.status]), reason)
    while_open = [
        revision.change
        for revision in past
        if revision.before and revision.before["status"] in OPEN
    ]
    lapsed = select(extensions.c.id).filter_by(task=task_id, state=ExtensionState.LAPSED)
    for extension in tx.connection.scalars(lapsed).all():
        last = history(tx.connection, extensions, extension)[-1]
        if last.before and last.change == max(while_open, default=None):
            tx.update(extensions, extension, state=last.before["state"])


def set_status(tx: Change, task: int, status: Status, remark: str) -> None:
    """Set the status and tell the lead. To withdraw a task, call `cancel`."""
    store.amend(tx, task, status=status, remark=remark, done_on=None)
    if status in (Status.WITHDRAWN, Status.NOT_IMPLEMENTED):
        lapse_extensions(tx, task)
    notifications.retire_requests(tx, task)
    key = "tasks.notice_withdrawn" if status is Status.WITHDRAWN else "tasks.notice_changed"
    notifications.notify_lead(
        tx.connection, store.get_task(tx.connection, task), key, tx.now, reason=remark
    )


def lapse_extensions(tx: Change, task: int) -> None:
    """Close a task's undecided requests for more time without a decision."""
    query = select(extensions.c.id).filter_by(task=task).where(extensions.c.state.in_(UNDECIDED))
    for entry in tx.connection.scalars(query).all():
        tx.update(extensions, entry, state=ExtensionState.LAPSED)
        asked = notice.c.key == "tasks.notice_extension_asked"
        retire_notices(tx.connection, tx.now, asked, notice.c.link == f"{store.PATH}/{task}")


class Giver(TypedDict):
    owner: str
    owner_unit: int | None


def giver(tx: Change, person: str, preferred: int | None = None) -> Giver:
    """Return the columns `owner` and `owner_unit` for a task that this person gives.

    Of the units in which they hold a post, `preferred` is chosen if it is one. A group of delegates
    is chosen only if there is no other unit.
    """
    posts = [post for post in actor(tx.connection, person, tx.now).posts if post.role in INSIDE]
    posts.sort(key=lambda post: (post.role in GROUPS, post.unit != preferred))
    return {"owner": person, "owner_unit": posts[0].unit if posts else None}
