"""Gives a task, hands it to another lead, and ends it. The caller checks the rights."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from msgspec import Struct, structs
from sqlalchemy import func, select

from hub.clock import hall_time
from office.kit.derived_columns import blank, keys_of
from office.kit.rights import INSIDE, actor
from office.tasks import records, telling
from office.tasks.rules import UNDECIDED, ExtensionState, Status, check_open, code_of
from office.tasks.tables import extensions, helpers, tasks

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.kit.changes import Change


class Body(NamedTuple):
    """As `Directory.body` finds it."""

    body: str
    unit: int | None = None


class Origin(Struct, frozen=True, kw_only=True):
    source: str
    subject: str
    source_title: str
    source_path: str = ""
    quote: str = ""
    session: int | None = None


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


def give(c: Change, origin: Origin, new: NewTask) -> int:
    """Enter a task, and tell the bodies."""
    task = enter(c, origin, new)
    telling.tell_lead(c.connection, records.read(c.connection, task), "tasks.notice_given", c.now)
    set_helpers(c, task, new.helping)
    return task


def enter(c: Change, origin: Origin, new: NewTask, **more: object) -> int:
    """Give a task the next number; `more` are further columns."""
    number = (c.connection.scalar(select(func.max(tasks.c.number))) or 0) + 1
    row = blank(tasks) | structs.asdict(origin) | structs.asdict(new) | new.lead._asdict()
    del row["lead"], row["helping"]
    row |= {"number": number, "code": code_of(number), "status": Status.NOT_DONE}
    row |= {"owner": c.by.actor, "owner_unit": _own_unit(c), "first_due": new.due}
    row["given_on"] = new.given_on or hall_time(c.now).date()
    return int(c.insert(tasks, **row | more | keys_of(tasks, row)))


def set_helpers(c: Change, task: int, bodies: Iterable[Body]) -> None:
    """Make these the co-operating bodies, and tell the new ones. The lead is never among them."""
    row = records.read(c.connection, task)
    wanted = {it.body: it for it in bodies if it.body and it.body != row["body"]}
    for one in records.helpers_of(c.connection, task):
        if wanted.pop(one["body"], None) is None:
            c.delete(helpers, one["id"])
    for body in wanted.values():
        c.insert(helpers, task=task, **body._asdict())
        telling.tell_body(c.connection, body._asdict(), row, "tasks.notice_helping", c.now)


def reassign(c: Change, task: int, lead: Body, person: str = "") -> None:
    """The deadline stays, and so does all that the former lead has reported or drafted."""
    row = records.read(c.connection, task)
    check_open(row["status"])
    if (row["body"], row["unit"], row["person"]) == (*lead, person):
        return
    if row["body"] != lead.body:
        lapse_extensions(c, task)
        telling.tell_lead(c.connection, row, "tasks.notice_taken", c.now)
    records.amend(c, task, **lead._asdict(), person=person)
    helping = records.helpers_of(c.connection, task)
    set_helpers(c, task, (Body(it["body"], it["unit"]) for it in helping))
    telling.tell_lead(c.connection, records.read(c.connection, task), "tasks.notice_given", c.now)


def set_status(c: Change, task: int, status: Status, remark: str) -> None:
    """Withdraw a task, give it up or open it again. Only an accepted report makes it done."""
    records.amend(c, task, status=status, remark=remark, done_on=None)
    if status in (Status.WITHDRAWN, Status.NOT_IMPLEMENTED):
        lapse_extensions(c, task)
    key = "tasks.notice_withdrawn" if status is Status.WITHDRAWN else "tasks.notice_changed"
    telling.tell_lead(c.connection, records.read(c.connection, task), key, c.now, reason=remark)


def lapse_extensions(c: Change, task: int) -> None:
    asked = select(extensions.c.id).filter_by(task=task).where(extensions.c.state.in_(UNDECIDED))
    for one in c.connection.scalars(asked).all():
        c.update(extensions, one, state=ExtensionState.LAPSED)


def _own_unit(c: Change) -> int | None:
    posts = actor(c.connection, c.by.actor, c.now).posts
    return next((it.unit for it in posts if it.role in INSIDE), None)
