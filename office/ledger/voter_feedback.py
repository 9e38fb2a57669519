"""Writes down what voters say of a task, and returns one that they deny."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.errors import NotFound, UserError
from office.kit.formats import parse_id
from office.kit.rights import Policy, actor_of, require
from office.kit.rights.groups import GROUPS, OFFICE
from office.ledger.work import hear, work_for
from office.petitions.evaluation.forms import Word
from office.petitions.rules import has_number
from office.tasks import notifications, operations, store
from office.tasks.permissions import decides
from office.tasks.rules import Status

if TYPE_CHECKING:
    from hub.web.requests import PageRequest
    from office.kit.changes import Change

HEAR = Policy(all=OFFICE | GROUPS)
LONGEST_PLACE = 120


def write_down(tx: Change, request: PageRequest) -> None:
    actor = actor_of(request)
    task = require(actor, HEAR, store.read(tx.connection, parse_id(request.form.get("task", ""))))
    if task["unit"] in {post.unit for post in actor.posts}:
        raise UserError("ledger.own_task")
    form, place = (
        Word(request.user.language, request.form),
        " ".join(request.form.get("place", "").split()),
    )
    if not 0 < len(place) <= LONGEST_PLACE or not form.accepted():
        raise UserError("ledger.word_incomplete")
    if has_number(f"{place}; {form.data['remark']}"):
        raise UserError("ledger.word_personal")
    hear(
        tx,
        task["id"],
        request.today,
        place=place,
        word=form.data["word"],
        remark=form.data["remark"],
    )


def reopen(tx: Change, request: PageRequest) -> None:
    task = store.read(tx.connection, parse_id(request.form.get("task", "")))
    if not decides(tx.connection, actor_of(request), task, request.today):
        raise NotFound
    work = next(
        (entry for entry in work_for(tx.connection, [task["subject"]]) if entry.id == task["id"]),
        None,
    )
    if not (work and work.disputed):
        raise UserError("tasks.moved_on")
    denials = work.saying("not_done")
    reason = text(
        "vi", "ledger.voters_deny_task", places=", ".join(denial.place for denial in denials)
    )
    quoted = (f"“{denial.remark}”" for denial in denials)
    operations.set_status(tx, work.id, Status.UNSATISFACTORY, " ".join((reason, *quoted)))


def notify_undone(tx: Change, task: int) -> None:
    """The body was told that the task is returned, and would start on it again."""
    row, reason = store.read(tx.connection, task), text("vi", "ledger.return_undone")
    notifications.notify_lead(tx.connection, row, "tasks.notice_changed", tx.now, reason=reason)
