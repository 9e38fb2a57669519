"""An explanation of delay is asked for, given and judged. It never moves the task's deadline."""

from datetime import date

from hub.errors import UserError
from office.casework.tasks import notifications, store
from office.casework.tasks.escalation.rules import ExplanationStatus
from office.casework.tasks.escalation.steps import Escalation
from office.casework.tasks.escalation.tables import DelayExplanation, explanations
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change, Revision
from office.kit.derived_columns import empty_text_values
from office.kit.notices.tables import notice
from office.kit.tabular.cells import format_value


def ask(tx: Change, escalation: Escalation, question: str, limit: str, day: date) -> int:
    """Ask the lead to explain its delay, and return the request's id.

    `limit` is the code of a time limit in the rule table. It counts from `day`.
    """
    if not escalation.failing:
        raise UserError(escalation.obstacle)
    if escalation.asked or escalation.given:
        raise UserError("escalation.asked_already")
    due, task = Deadlines(tx.connection).due(limit, day), escalation.task
    asker = {"task": task.id, "body": task.body, "owner": tx.by.actor, "on_paper": False}
    content = {"state": ExplanationStatus.ASKED, "question": question, "asked_on": day}
    dated = {"due": due.day, "basis": due.rule.basis}
    payload = {"until": format_value(due.day), "reason": question}
    notifications.notify_lead(tx.connection, task, "escalation.notice_asked", tx.now, **payload)
    return int(tx.insert(explanations, **empty_text_values(explanations) | asker | content | dated))


def give(
    tx: Change, escalation: Escalation, text: str, notation: str, paper_day: date | None = None
) -> int:
    """Answer the open request, even after its deadline, and return its id.

    `paper_day` is set when the office enters an answer that came on paper.
    """
    explanation = _require_owed(escalation)
    given = {"given_by": tx.by.actor, "given_on": paper_day or escalation.today}
    content = {"text": text, "notation": notation, "on_paper": paper_day is not None}
    tx.update(explanations, explanation.id, state=ExplanationStatus.GIVEN, **given, **content)
    notifications.notify_owner(tx, escalation.task, "escalation.notice_given")
    return explanation.id


def withdraw(tx: Change, escalation: Escalation) -> int:
    """Withdraw the open request, notify the lead, and return the request's id."""
    explanation = _require_owed(escalation)
    tx.update(explanations, explanation.id, state=ExplanationStatus.WITHDRAWN)
    notifications.retire_requests(tx, escalation.task.id, notice.c.key == "escalation.notice_asked")
    notifications.notify_lead(tx.connection, escalation.task, "escalation.notice_withdrawn", tx.now)
    return explanation.id


def judge(tx: Change, escalation: Escalation, seen: int, *, accepted: bool, verdict: str) -> int:
    """Accept or refuse the explanation that awaits its verdict. Nobody accepts their own.

    `seen` is the id of the explanation that the user has read.
    """
    if (explanation := escalation.given) is None or explanation.id != seen:
        raise UserError("tasks.moved_on")
    if not accepted and not verdict:
        raise UserError("tasks.reason_needed")
    if accepted and explanation.given_by == tx.by.actor and not explanation.on_paper:
        raise UserError("escalation.own_explanation")
    state = ExplanationStatus.ACCEPTED if accepted else ExplanationStatus.REFUSED
    judged = {"verdict": verdict, "judged_by": tx.by.actor, "judged_on": escalation.today}
    tx.update(explanations, explanation.id, state=state, **judged)
    if explanation.body == escalation.task.body:
        key = f"escalation.notice_{state}"
        notifications.notify_lead(tx.connection, escalation.task, key, tx.now, reason=verdict)
    return seen


def follow_undo(tx: Change, undone: list[Revision]) -> None:
    """Take back the notices of an undone request or verdict, and tell the lead."""
    for revision in (entry for entry in undone if entry.table == explanations.name):
        row = revision.after or revision.before or {}
        task = store.get_task(tx.connection, row["task"])
        notifications.undo(tx, task.id, revision.at)
        if row["state"] != ExplanationStatus.GIVEN and row["body"] == task.body:
            is_new = revision.before is None
            key = "escalation.notice_withdrawn" if is_new else "tasks.notice_undone"
            notifications.notify_lead(tx.connection, task, key, tx.now)


def _require_owed(escalation: Escalation) -> DelayExplanation:
    if escalation.asked is None:
        raise UserError("escalation.none_owed")
    return escalation.asked
