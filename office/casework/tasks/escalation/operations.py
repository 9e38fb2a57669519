"""Records the steps that are taken against a late task.

It is taken when its paper is issued here, or when it is entered from a paper that was written
elsewhere.
"""

from datetime import date

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.tasks import notifications, store
from office.casework.tasks.doing.deliveries import note_shown_to_lead
from office.casework.tasks.escalation.rules import ANSWER_LIMIT, Rung
from office.casework.tasks.escalation.steps import Escalation, load_escalation
from office.casework.tasks.escalation.tables import EscalationStep, steps
from office.casework.tasks.escalation.texts import SERIES
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.notices.tables import notice
from office.papers.outgoing.series import check_typed_number, own_series
from office.papers.outgoing.tables import OutgoingPaper


def load_escalation_in(tx: Change, task: int) -> Escalation:
    return load_escalation(
        tx.connection, store.get_task(tx.connection, task), localtime(tx.now).date()
    )


def add_paper(shown: Escalation, rung: Rung, tx: Change, edition: int) -> None:
    """Record the step of a paper that was just submitted. `edition` is the outgoing paper's id.

    Refuse if no step may be taken now, or if the task differs from the one `shown` when the paper
    was typeset.
    """
    escalation = load_escalation_in(tx, shown.task.id)
    if escalation.obstacle:
        raise UserError(escalation.obstacle)
    if escalation.task != shown.task:
        raise UserError("escalation.changed_meanwhile")
    _add(tx, escalation, rung, paper=edition)


def enter(tx: Change, escalation: Escalation, rung: Rung, day: date, notation: str) -> int:
    """Record a step whose paper was written elsewhere, and return its id."""
    if any(
        (step.rung, step.day, step.notation) == (rung, day, notation) for step in escalation.taken
    ):
        raise UserError("escalation.entered_already")
    # One letter may be about several tasks.
    alike = select(steps.c.notation).filter_by(rung=rung, day=day, paper=None)
    others = tx.connection.scalars(alike.where(steps.c.task != escalation.task.id)).all()
    check_typed_number(tx.connection, own_series(SERIES[rung]), notation, day, same_paper=others)
    return _add(tx, escalation, rung, day=day, notation=notation)


def _add(
    tx: Change,
    escalation: Escalation,
    rung: Rung,
    *,
    paper: int | None = None,
    day: date | None = None,
    notation: str = "",
) -> int:
    whose = {"task": escalation.task.id, "body": escalation.task.body, "owner": tx.by.actor}
    dates = {"day": day, "wait_until": _wait_until(tx, rung, day) if day else None}
    return int(tx.insert(steps, rung=rung, paper=paper, notation=notation, **whose, **dates))


def _wait_until(tx: Change, rung: str, day: date) -> date | None:
    """Return the last day for an answer to a step. A report to the council needs no answer."""
    return None if rung == Rung.COUNCIL else Deadlines(tx.connection).due(ANSWER_LIMIT, day).day


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Date the step of an issued paper, and notify the lead.

    Refuse a paper that has become untrue.

    It has if the task is no longer failing, or has another lead. Papers of no step are ignored.
    """
    if step := _find_step(tx, paper):
        assert paper.day is not None  # an issued paper is dated
        escalation = load_escalation_in(tx, step.task)
        if any(
            other.id == step.id and escalation.is_outdated(other) for other in escalation.papers
        ):
            raise UserError("escalation.outdated")
        wait_until = _wait_until(tx, step.rung, paper.day)
        tx.update(steps, step.id, day=paper.day, notation=paper.notation, wait_until=wait_until)
        key = f"escalation.notice_{step.rung}"
        facts = {"number": paper.notation, "paper": paper.id}
        notifications.notify_lead(tx.connection, escalation.task, key, tx.now, **facts)
        note_shown_to_lead(tx, escalation.task, paper.id)


def annulled(tx: Change, paper: OutgoingPaper) -> None:
    """Notify the lead that a step's paper is annulled, if it was told of that paper."""
    step = _find_step(tx, paper)
    if step and step.day and (task := store.get_task(tx.connection, step.task)).body == step.body:
        of_paper = notice.c.facts["paper"].as_integer() == paper.id
        notifications.retire_requests(tx, task.id, of_paper)
        key = "escalation.notice_annulled"
        notifications.notify_lead(tx.connection, task, key, tx.now, number=paper.notation)


def _find_step(tx: Change, paper: OutgoingPaper) -> EscalationStep | None:
    return fetch_first(tx.connection, EscalationStep, select(steps).filter_by(paper=paper.id))
