"""An explanation of delay is asked for, given and judged. It never moves the task's deadline."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.kit.derived_columns import blank
from office.kit.tables.cells import written
from office.tasks import telling
from office.tasks.escalation.rules import Explained
from office.tasks.escalation.tables import explanations

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Row

    from office.kit.changes import Change
    from office.tasks.escalation.steps import Ladder


def ask(c: Change, ladder: Ladder, question: str, limit: str, day: date) -> int:
    """`limit` is a code of the rule table; it counts from `day`."""
    if not ladder.failing:
        raise Refused("escalation.no_cause")
    if ladder.asked or ladder.given:
        raise Refused("escalation.asked_already")
    due, task = Deadlines(c.connection).due(limit, day), ladder.task
    whose = {"task": task["id"], "body": task["body"], "owner": c.by.actor, "on_paper": False}
    said = {"state": Explained.ASKED, "question": question, "asked_on": day}
    dated = {"due": due.day, "basis": due.rule.basis}
    told = {"until": written(due.day), "reason": question}
    telling.tell_lead(c.connection, task, "escalation.notice_asked", c.now, **told)
    return int(c.insert(explanations, **blank(explanations) | whose | said | dated))


def give(c: Change, ladder: Ladder, text: str, notation: str, paper_day: date | None = None) -> int:
    """Answer the open request, also after its deadline. The office gives the day of a paper."""
    one = _owed(ladder)
    given = {"given_by": c.by.actor, "given_on": paper_day or ladder.today}
    said = {"text": text, "notation": notation, "on_paper": paper_day is not None}
    c.update(explanations, one.id, state=Explained.GIVEN, **given, **said)
    telling.tell_owner(c, ladder.task, "escalation.notice_given")
    return int(one.id)


def withdraw(c: Change, ladder: Ladder) -> int:
    one = _owed(ladder)
    c.update(explanations, one.id, state=Explained.WITHDRAWN)
    telling.tell_lead(c.connection, ladder.task, "escalation.notice_withdrawn", c.now)
    return int(one.id)


def judge(c: Change, ladder: Ladder, seen: int, *, accepted: bool, verdict: str) -> int:
    """`seen` is the explanation that was read. Nobody accepts their own."""
    if (one := ladder.given) is None or one.id != seen:
        raise Refused("tasks.moved_on")
    if not accepted and not verdict:
        raise Refused("tasks.reason_needed")
    if accepted and one.given_by == c.by.actor and not one.on_paper:
        raise Refused("escalation.own_explanation")
    state = Explained.ACCEPTED if accepted else Explained.REFUSED
    judged = {"verdict": verdict, "judged_by": c.by.actor, "judged_on": ladder.today}
    c.update(explanations, one.id, state=state, **judged)
    if one.body == ladder.task["body"]:
        key = f"escalation.notice_{state}"
        telling.tell_lead(c.connection, ladder.task, key, c.now, reason=verdict)
    return seen


def _owed(ladder: Ladder) -> Row[Any]:
    if ladder.asked is None:
        raise Refused("escalation.none_owed")
    return ladder.asked
