"""A step is taken when its paper is issued, or entered from a paper that was written elsewhere."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.deadlines.calculator import Deadlines
from office.outgoing.series import check_typed_number, own_series
from office.tasks import notifications, store
from office.tasks.doing.deliveries import note_shown_to_lead
from office.tasks.escalation.rules import ANSWER_LIMIT, Rung
from office.tasks.escalation.steps import Ladder, ladder_of
from office.tasks.escalation.tables import steps
from office.tasks.escalation.texts import SERIES

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Row

    from office.kit.changes import Change


def ladder_in(tx: Change, task: int) -> Ladder:
    return ladder_of(tx.connection, store.read(tx.connection, task), localtime(tx.now).date())


def add_paper(shown: Ladder, rung: Rung, tx: Change, edition: int) -> None:
    """Begin the step of a submitted paper, unless the task has changed while it was typeset."""
    ladder = ladder_in(tx, shown.task["id"])
    if ladder.obstacle:
        raise UserError(ladder.obstacle)
    if ladder.task != shown.task:
        raise UserError("escalation.changed_meanwhile")
    _add(tx, ladder, rung, paper=edition, notation="")


def enter(tx: Change, ladder: Ladder, rung: Rung, day: date, notation: str) -> int:
    if any((row.rung, row.day, row.notation) == (rung, day, notation) for row in ladder.taken):
        raise UserError("escalation.entered_already")
    # One letter may be about several tasks.
    alike = select(steps.c.notation).filter_by(rung=rung, day=day, paper=None)
    others = tx.connection.scalars(alike.where(steps.c.task != ladder.task["id"])).all()
    check_typed_number(tx.connection, own_series(SERIES[rung]), notation, day, same_paper=others)
    return _add(tx, ladder, rung, **_dated(tx, rung, day, notation))


def _add(tx: Change, ladder: Ladder, rung: Rung, **values: object) -> int:
    whose = {"task": ladder.task["id"], "body": ladder.task["body"], "owner": tx.by.actor}
    return int(tx.insert(steps, rung=rung, **whose, **values))


def _dated(tx: Change, rung: str, day: date, notation: str) -> dict[str, Any]:
    """A report to the council asks for no answer."""
    last = None if rung == Rung.COUNCIL else Deadlines(tx.connection).due(ANSWER_LIMIT, day).day
    return {"day": day, "notation": notation, "wait_until": last}


def issued(tx: Change, paper: Row[Any]) -> None:
    """Date the step and tell the body. A paper that no longer tells the truth is not issued."""
    if step := tx.connection.execute(select(steps).filter_by(paper=paper.id)).first():
        ladder = ladder_in(tx, step.task)
        if any(own.id == step.id and ladder.is_outdated(own) for own in ladder.papers):
            raise UserError("escalation.outdated")
        tx.update(steps, step.id, **_dated(tx, step.rung, paper.day, paper.notation))
        key = f"escalation.notice_{step.rung}"
        facts = {"number": paper.notation, "paper": paper.id}
        notifications.notify_lead(tx.connection, ladder.task, key, tx.now, **facts)
        note_shown_to_lead(tx, ladder.task, paper.id)


def annulled(tx: Change, paper: Row[Any]) -> None:
    """The step no longer counts; a body that was told of it is told again."""
    step = tx.connection.execute(select(steps).filter_by(paper=paper.id)).first()
    if step and step.day and (task := store.read(tx.connection, step.task))["body"] == step.body:
        key = "escalation.notice_annulled"
        notifications.notify_lead(tx.connection, task, key, tx.now, number=paper.notation)
