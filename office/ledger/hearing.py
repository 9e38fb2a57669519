"""Writes down what voters say of a task, and returns one that they deny."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.rights import Policy, actor_of, require
from office.kit.written import id_in
from office.ledger.work import hear, work_for
from office.petitions.evaluation.forms import Word
from office.petitions.rights import GROUPS, OFFICE
from office.petitions.rules import has_number
from office.tasks import assigning, records, telling
from office.tasks.rights import DECIDE
from office.tasks.rules import Status

if TYPE_CHECKING:
    from hub.web.asking import Ask
    from office.kit.changes import Change

HEAR = Policy(all=OFFICE | GROUPS)
LONGEST_PLACE = 120


def write_down(c: Change, ask: Ask) -> None:
    actor = actor_of(ask)
    task = require(actor, HEAR, records.read(c.connection, id_in(ask.form.get("task", ""))))
    if task["unit"] in {post.unit for post in actor.posts}:
        raise Refused("ledger.own_task")
    form, place = Word(ask.here.language, ask.form), " ".join(ask.form.get("place", "").split())
    if not 0 < len(place) <= LONGEST_PLACE or not form.accepted():
        raise Refused("ledger.word_incomplete")
    if has_number(f"{place}; {form.data['remark']}"):
        raise Refused("ledger.word_personal")
    hear(c, task["id"], ask.today, place=place, word=form.data["word"], remark=form.data["remark"])


def reopen(c: Change, ask: Ask) -> None:
    task = require(
        actor_of(ask), DECIDE, records.read(c.connection, id_in(ask.form.get("task", "")))
    )
    work = next(
        (it for it in work_for(c.connection, [task["subject"]]) if it.id == task["id"]), None
    )
    if not (work and work.disputed):
        raise Refused("tasks.moved_on")
    denials = work.saying("not_done")
    reason = text("vi", "ledger.voters_deny_task", places=", ".join(it.place for it in denials))
    quoted = (f"“{it.remark}”" for it in denials)
    assigning.set_status(c, work.id, Status.UNSATISFACTORY, " ".join((reason, *quoted)))


def tell_undone(c: Change, task: int) -> None:
    """The body was told that the task is returned, and would start on it again."""
    row, reason = records.read(c.connection, task), text("vi", "ledger.return_undone")
    telling.tell_lead(c.connection, row, "tasks.notice_changed", c.now, reason=reason)
