"""What the centre does with a report, and the question that stops its clock."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.deadlines.rules import Rule, stretch
from office.feedback import notifications, store
from office.feedback.deadlines import Timing
from office.feedback.intake import clean_input
from office.feedback.rules import OPEN, Reason, State, Step, check_state, days_late
from office.feedback.tables import reporters, steps

if TYPE_CHECKING:
    from datetime import date

    from office.deadlines.calculator import Deadlines
    from office.feedback.rules import Case
    from office.kit.changes import Change
    from office.kit.rights.bodies import Body

_NO_WAIT = {"stopped_on": None, "asked_due": None}


def route(tx: Change, case: int, lead: Body, *, urgent: bool = False, person: str = "") -> None:
    """Give a screened report its lead. Its deadline counts from the day it was received."""
    set_urgent(tx, case, urgent=urgent)
    row = store.read(tx.connection, case)
    check_state(row, State.RECEIVED)
    start, timing = row["received_on"], Timing(tx.connection)
    due = timing.due(start, row["kind"], lead.unit, urgent=urgent).day
    if store.has_step(tx.connection, case, Step.RESUMED) and not urgent:
        due = max(due, row["first_due"])  # the days of a question stay granted
    first = due
    if store.has_step(tx.connection, case, Step.HANDED_BACK):
        first, due = _retained_deadlines(row, due, urgent=urgent)
    values = {"state": State.HANDLING, "first_due": first, "due": due}
    row = store.move(tx, case, Step.ROUTED, "", due, **values, **lead._asdict(), person=person)
    notifications.notify_lead(tx, row, "feedback.notice_given")


def set_urgent(tx: Change, case: int, *, urgent: bool) -> None:
    """Mark a report that has no lead, or clear its mark. The deadline follows at once."""
    row = store.read(tx.connection, case)
    check_state(row, State.RECEIVED)
    if row["urgent"] == urgent:
        return
    timing = Timing(tx.connection)
    first = due = timing.due(row["received_on"], row["kind"], urgent=urgent).day
    if store.has_step(tx.connection, case, Step.HANDED_BACK):
        first, due = _retained_deadlines(row, due, urgent=urgent)
    elif not urgent:
        first = due = _with_question(tx, case, timing.deadlines, due)
    store.amend(tx, case, urgent=urgent, first_due=first, due=due)


def _retained_deadlines(row: Case, due: date, *, urgent: bool) -> list[date]:
    """Return the first and the present deadline of a case handed back, which wins no time."""
    return [min(due, row[value]) if urgent else row[value] for value in ("first_due", "due")]


def _with_question(tx: Change, case: int, deadlines: Deadlines, due: date) -> date:
    """Add the wait for a question that was asked before this deadline had passed."""
    story = tx.connection.execute(select(steps.c.step, steps.c.at).filter_by(feedback=case))
    days = {step: localtime(at).date() for step, at in story}
    asked, resumed = days.get(Step.ASKED), days.get(Step.RESUMED)
    return (
        _after_wait(deadlines, due, asked, resumed) if asked and resumed and asked <= due else due
    )


def _after_wait(deadlines: Deadlines, due: date, stopped: date, resumed: date) -> date:
    waited = sum(map(deadlines.works, stretch(stopped, resumed)[1:]))
    return deadlines.by(Rule("", waited, True, ""), due).day


def pass_on(tx: Change, case: int, lead: Body, reason: str, person: str = "") -> None:
    """The clock goes on."""
    check_state(store.read(tx.connection, case), State.HANDLING, State.ASKING)
    row = store.move(
        tx, case, Step.PASSED_ON, reason, **lead._asdict(), person=person, asked_due=None
    )
    notifications.notify_lead(tx, row, "feedback.notice_given")


def return_case(tx: Change, case: int, reason: str) -> None:
    """The lead says that it is not theirs. The case is routed anew, and its clock goes on."""
    row = store.read(tx.connection, case)
    check_state(row, State.HANDLING)
    if row["reopened_on"]:
        raise UserError("feedback.answered_before")
    store.move(tx, case, Step.HANDED_BACK, reason)  # the step names who gave it back
    store.amend(tx, case, state=State.RECEIVED, body="", unit=None, person="", asked_due=None)


def reject(tx: Change, case: int, reason: Reason, where_to: str) -> None:
    check_state(store.read(tx.connection, case), *OPEN)
    values = {"state": State.REJECTED, "reason": reason, "remark": where_to, "public": False}
    store.move(tx, case, Step.REJECTED, where_to, **values, **_NO_WAIT)


def merge(tx: Change, case: int, into: int) -> None:
    """Its code leads to the other case from now on, whose own reporter decides."""
    row, main = store.read(tx.connection, case), store.read(tx.connection, into)
    check_state(row, *OPEN)
    check_state(main, *OPEN)
    if case == into or (row["state"] != State.RECEIVED and main["first_due"] > row["first_due"]):
        raise UserError("feedback.merge_into_earlier")
    values = {"state": State.DUPLICATE, "same_as": into, "public": False}
    store.move(tx, case, Step.MERGED, **values, **_NO_WAIT)
    store.amend(tx, into, people=main["people"] + row["people"])


def ask(tx: Change, case: int, question: str) -> None:
    """One question stops the clock, and none does so once the case is late."""
    row, today = store.read(tx.connection, case), store.today_of(tx)
    check_state(row, State.RECEIVED, State.HANDLING)
    if store.has_step(tx.connection, case, Step.ASKED):
        raise UserError("feedback.asked_already")
    stopped = None if days_late(row, today) else today
    store.move(tx, case, Step.ASKED, question, state=State.ASKING, stopped_on=stopped)


def resume(tx: Change, case: int, reply: str) -> None:
    """Go on, with the reporter's reply or without. The working days of the wait are added."""
    row, today = store.read(tx.connection, case), store.today_of(tx)
    check_state(row, State.ASKING)
    deadlines, stopped = Timing(tx.connection).deadlines, row["stopped_on"] or today
    later = {
        value: _after_wait(deadlines, row[value], stopped, today) for value in ("first_due", "due")
    }
    first = reporters.update().filter_by(feedback=case, decides=True)
    tx.connection.execute(first.values(reply=clean_input(reply)))
    values = {"state": State.HANDLING if row["body"] else State.RECEIVED, "stopped_on": None}
    row = store.move(tx, case, Step.RESUMED, "", later["due"], **values, **later)
    notifications.notify_lead(tx, row, "feedback.notice_resumed")
