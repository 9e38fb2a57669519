"""An explanation of delay is asked for, given and judged. It never moves the task's deadline."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.errors import UserError
from office.deadlines.calculator import Deadlines
from office.kit.derived_columns import empty_text_values
from office.kit.tables.cells import format_value
from office.tasks import notifications
from office.tasks.escalation.rules import ExplanationStatus
from office.tasks.escalation.tables import explanations

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Row

    from office.kit.changes import Change
    from office.tasks.escalation.steps import Ladder


def ask(tx: Change, ladder: Ladder, question: str, limit: str, day: date) -> int:
    """`limit` is a code of the rule table; it counts from `day`."""
    if not ladder.failing:
        raise UserError("escalation.no_cause")
    if ladder.asked or ladder.given:
        raise UserError("escalation.asked_already")
    due, task = Deadlines(tx.connection).due(limit, day), ladder.task
    whose = {"task": task["id"], "body": task["body"], "owner": tx.by.actor, "on_paper": False}
    said = {"state": ExplanationStatus.ASKED, "question": question, "asked_on": day}
    dated = {"due": due.day, "basis": due.rule.basis}
    payload = {"until": format_value(due.day), "reason": question}
    notifications.notify_lead(tx.connection, task, "escalation.notice_asked", tx.now, **payload)
    return int(tx.insert(explanations, **empty_text_values(explanations) | whose | said | dated))


def give(
    tx: Change, ladder: Ladder, text: str, notation: str, paper_day: date | None = None
) -> int:
    """Answer the open request, also after its deadline. The office gives the day of a paper."""
    row = _owed(ladder)
    given = {"given_by": tx.by.actor, "given_on": paper_day or ladder.today}
    said = {"text": text, "notation": notation, "on_paper": paper_day is not None}
    tx.update(explanations, row.id, state=ExplanationStatus.GIVEN, **given, **said)
    notifications.notify_owner(tx, ladder.task, "escalation.notice_given")
    return int(row.id)


def withdraw(tx: Change, ladder: Ladder) -> int:
    row = _owed(ladder)
    tx.update(explanations, row.id, state=ExplanationStatus.WITHDRAWN)
    notifications.notify_lead(tx.connection, ladder.task, "escalation.notice_withdrawn", tx.now)
    return int(row.id)


def judge(tx: Change, ladder: Ladder, seen: int, *, accepted: bool, verdict: str) -> int:
    """`seen` is the explanation that was read. Nobody accepts their own."""
    if (row := ladder.given) is None or row.id != seen:
        raise UserError("tasks.moved_on")
    if not accepted and not verdict:
        raise UserError("tasks.reason_needed")
    if accepted and row.given_by == tx.by.actor and not row.on_paper:
        raise UserError("escalation.own_explanation")
    state = ExplanationStatus.ACCEPTED if accepted else ExplanationStatus.REFUSED
    judged = {"verdict": verdict, "judged_by": tx.by.actor, "judged_on": ladder.today}
    tx.update(explanations, row.id, state=state, **judged)
    if row.body == ladder.task["body"]:
        key = f"escalation.notice_{state}"
        notifications.notify_lead(tx.connection, ladder.task, key, tx.now, reason=verdict)
    return seen


def _owed(ladder: Ladder) -> Row[Any]:
    if ladder.asked is None:
        raise UserError("escalation.none_owed")
    return ladder.asked
