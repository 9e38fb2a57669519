"""Routes, passes on, rejects and merges cases, and stops their clock for a question.

A case is a citizen's report of a local problem, such as a pothole. The lead is the body (agency)
that must answer. The centre is the staff who screen reports and check the answers. A question to
the reporter stops the clock: the wait is added to the deadlines. `first_due` is the original
deadline, and `due` includes extensions.
"""

from datetime import date

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.deadlines.calculator import Deadlines
from office.deadlines.rules import Rule, stretch
from office.feedback import notifications, store
from office.feedback.deadlines import CaseDeadlines
from office.feedback.intake import clean_input
from office.feedback.rules import OPEN, Reason, State, Step, check_state, days_late
from office.feedback.tables import FeedbackCase, reporters, steps
from office.kit.changes import Change
from office.kit.rights.bodies import Body

_NO_WAIT = {"stopped_on": None, "asked_due": None}


def route(tx: Change, case_id: int, lead: Body, *, urgent: bool = False, person: str = "") -> None:
    """Assign a screened report to its lead body. Its deadline counts from the day of receipt."""
    set_urgent(tx, case_id, urgent=urgent)
    case = store.get_case(tx.connection, case_id)
    check_state(case, State.RECEIVED)
    start, timing = case.received_on, CaseDeadlines(tx.connection)
    due = timing.due(start, case.kind, lead.unit, urgent=urgent).day
    if store.has_step(tx.connection, case_id, Step.RESUMED) and not urgent:
        due = max(due, case.first_due)  # the days of a question stay granted
    first_due = due
    if store.has_step(tx.connection, case_id, Step.HANDED_BACK):
        first_due, due = _retained_deadlines(case, due, urgent=urgent)
    values = {"state": State.HANDLING, "first_due": first_due, "due": due}
    case = store.take_step(
        tx, case_id, Step.ROUTED, "", due, **values, **lead._asdict(), person=person
    )
    notifications.notify_lead(tx, case, "feedback.notice_given")


def set_urgent(tx: Change, case_id: int, *, urgent: bool) -> None:
    """Set or clear the urgency of a report that has no lead yet, and recalculate its deadline."""
    case = store.get_case(tx.connection, case_id)
    check_state(case, State.RECEIVED)
    if case.urgent == urgent:
        return
    timing = CaseDeadlines(tx.connection)
    first_due = due = timing.due(case.received_on, case.kind, urgent=urgent).day
    if store.has_step(tx.connection, case_id, Step.HANDED_BACK):
        first_due, due = _retained_deadlines(case, due, urgent=urgent)
    elif not urgent:
        first_due = due = _with_question(tx, case_id, timing.deadlines, due)
    store.amend(tx, case_id, urgent=urgent, first_due=first_due, due=due)


def _retained_deadlines(case: FeedbackCase, due: date, *, urgent: bool) -> tuple[date, date]:
    """Return the original and the current deadline of a case that was handed back.

    Handing back wins no time, so both stay. Only urgency can bring them forward, to `due`.
    """
    if urgent:
        return min(due, case.first_due), min(due, case.due)
    return case.first_due, case.due


def _with_question(tx: Change, case_id: int, deadlines: Deadlines, due: date) -> date:
    """Return `due` extended by the wait for a question, if that was asked before `due` passed."""
    history = tx.connection.execute(select(steps.c.step, steps.c.at).filter_by(feedback=case_id))
    days = {step: localtime(at).date() for step, at in history}
    asked, resumed = days.get(Step.ASKED), days.get(Step.RESUMED)
    if asked and resumed and asked <= due:
        return _after_wait(deadlines, due, asked, resumed)
    return due


def _after_wait(deadlines: Deadlines, due: date, stopped: date, resumed: date) -> date:
    """Return `due` extended by the working days on which the clock was stopped."""
    waited = sum(map(deadlines.works, stretch(stopped, resumed)[1:]))
    return deadlines.by(Rule("", waited, True, ""), due).day


def pass_on(tx: Change, case_id: int, lead: Body, reason: str, person: str = "") -> None:
    """Give a case to another lead body or person. Its deadline does not change."""
    check_state(store.get_case(tx.connection, case_id), State.HANDLING, State.ASKING)
    case = store.take_step(
        tx, case_id, Step.PASSED_ON, reason, **lead._asdict(), person=person, asked_due=None
    )
    notifications.notify_lead(tx, case, "feedback.notice_given")


def return_case(tx: Change, case_id: int, reason: str) -> None:
    """Hand a case back to the centre as not the lead's. Its deadline does not change."""
    case = store.get_case(tx.connection, case_id)
    check_state(case, State.HANDLING)
    if case.reopened_on:
        raise UserError("feedback.answered_before")
    store.take_step(tx, case_id, Step.HANDED_BACK, reason)  # the step names who gave it back
    store.amend(tx, case_id, state=State.RECEIVED, body="", unit=None, person="", asked_due=None)


def reject(tx: Change, case_id: int, reason: Reason, where_to: str) -> None:
    """Close an open case unhandled. `where_to` tells the reporter where to turn instead."""
    check_state(store.get_case(tx.connection, case_id), *OPEN)
    values = {"state": State.REJECTED, "reason": reason, "remark": where_to, "public": False}
    store.take_step(tx, case_id, Step.REJECTED, where_to, **values, **_NO_WAIT)


def merge(tx: Change, case_id: int, into: int) -> None:
    """Mark a case as a duplicate of another.

    Its code then leads to the other case, and only that case's reporter gives the verdict.
    """
    case, main = store.get_case(tx.connection, case_id), store.get_case(tx.connection, into)
    check_state(case, *OPEN)
    check_state(main, *OPEN)
    if case_id == into or (case.state != State.RECEIVED and main.first_due > case.first_due):
        raise UserError("feedback.merge_into_earlier")
    values = {"state": State.DUPLICATE, "same_as": into, "public": False}
    store.take_step(tx, case_id, Step.MERGED, **values, **_NO_WAIT)
    store.amend(tx, into, people=main.people + case.people)


def ask(tx: Change, case_id: int, question: str) -> None:
    """Ask the reporter a question, which stops the clock unless the case is already late.

    Only one question is allowed for each case.
    """
    case, today = store.get_case(tx.connection, case_id), store.today_of(tx)
    check_state(case, State.RECEIVED, State.HANDLING)
    if store.has_step(tx.connection, case_id, Step.ASKED):
        raise UserError("feedback.asked_already")
    stopped = None if days_late(case, today) else today
    store.take_step(tx, case_id, Step.ASKED, question, state=State.ASKING, stopped_on=stopped)


def resume(tx: Change, case_id: int, reply: str) -> None:
    """Restart the clock after a question, with or without the reporter's reply.

    The working days of the wait are added to the deadlines.
    """
    case, today = store.get_case(tx.connection, case_id), store.today_of(tx)
    check_state(case, State.ASKING)
    deadlines, stopped = CaseDeadlines(tx.connection).deadlines, case.stopped_on or today
    later = {
        "first_due": _after_wait(deadlines, case.first_due, stopped, today),
        "due": _after_wait(deadlines, case.due, stopped, today),
    }
    first_reporter = reporters.update().filter_by(feedback=case_id, decides=True)
    tx.connection.execute(first_reporter.values(reply=clean_input(reply)))
    values = {"state": State.HANDLING if case.body else State.RECEIVED, "stopped_on": None}
    case = store.take_step(tx, case_id, Step.RESUMED, "", later["due"], **values, **later)
    notifications.notify_lead(tx, case, "feedback.notice_resumed")
