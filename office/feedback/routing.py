"""What the centre does with a report, and the question that stops its clock."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.rules import Rule, stretch
from office.feedback import records, telling
from office.feedback.receiving import typed
from office.feedback.rules import OPEN, Reason, State, Step, check_state, days_late
from office.feedback.tables import reporters, steps
from office.feedback.timing import Timing

if TYPE_CHECKING:
    from datetime import date

    from office.deadlines.counting import Deadlines
    from office.feedback.rules import Case
    from office.kit.changes import Change
    from office.tasks.assigning import Body

_NO_WAIT = {"stopped_on": None, "asked_due": None}


def route(c: Change, case: int, lead: Body, *, urgent: bool = False, person: str = "") -> None:
    """Give a screened report its lead. Its deadline counts from the day it was received."""
    set_urgent(c, case, urgent=urgent)
    row = records.read(c.connection, case)
    check_state(row, State.RECEIVED)
    start, timing = row["received_on"], Timing(c.connection)
    due = timing.due(start, row["kind"], lead.unit, urgent=urgent).day
    if records.has_step(c.connection, case, Step.RESUMED) and not urgent:
        due = max(due, row["first_due"])  # the days of a question stay granted
    first = due
    if records.has_step(c.connection, case, Step.HANDED_BACK):
        first, due = _kept(row, due, urgent=urgent)
    values = {"state": State.HANDLING, "first_due": first, "due": due}
    row = records.move(c, case, Step.ROUTED, "", due, **values, **lead._asdict(), person=person)
    telling.tell_lead(c, row, "feedback.notice_given")


def set_urgent(c: Change, case: int, *, urgent: bool) -> None:
    """Mark a report that has no lead, or clear its mark. The deadline follows at once."""
    row = records.read(c.connection, case)
    check_state(row, State.RECEIVED)
    if row["urgent"] == urgent:
        return
    timing = Timing(c.connection)
    first = due = timing.due(row["received_on"], row["kind"], urgent=urgent).day
    if records.has_step(c.connection, case, Step.HANDED_BACK):
        first, due = _kept(row, due, urgent=urgent)
    elif not urgent:
        first = due = _with_question(c, case, timing.deadlines, due)
    records.amend(c, case, urgent=urgent, first_due=first, due=due)


def _kept(row: Case, due: date, *, urgent: bool) -> list[date]:
    """Return the first and the present deadline of a case handed back, which wins no time."""
    return [min(due, row[it]) if urgent else row[it] for it in ("first_due", "due")]


def _with_question(c: Change, case: int, deadlines: Deadlines, due: date) -> date:
    """Add the wait for a question that was asked before this deadline had passed."""
    story = c.connection.execute(select(steps.c.step, steps.c.at).filter_by(feedback=case))
    days = {step: hall_time(at).date() for step, at in story}
    asked, resumed = days.get(Step.ASKED), days.get(Step.RESUMED)
    return (
        _after_wait(deadlines, due, asked, resumed) if asked and resumed and asked <= due else due
    )


def _after_wait(deadlines: Deadlines, due: date, stopped: date, resumed: date) -> date:
    waited = sum(map(deadlines.works, stretch(stopped, resumed)[1:]))
    return deadlines.by(Rule("", waited, True, ""), due).day


def pass_on(c: Change, case: int, lead: Body, why: str, person: str = "") -> None:
    """The clock goes on."""
    check_state(records.read(c.connection, case), State.HANDLING, State.ASKING)
    row = records.move(
        c, case, Step.PASSED_ON, why, **lead._asdict(), person=person, asked_due=None
    )
    telling.tell_lead(c, row, "feedback.notice_given")


def hand_back(c: Change, case: int, why: str) -> None:
    """The lead says that it is not theirs. The case is routed anew, and its clock goes on."""
    row = records.read(c.connection, case)
    check_state(row, State.HANDLING)
    if row["reopened_on"]:
        raise Refused("feedback.answered_before")
    records.move(c, case, Step.HANDED_BACK, why)  # the step names who gave it back
    records.amend(c, case, state=State.RECEIVED, body="", unit=None, person="", asked_due=None)


def reject(c: Change, case: int, reason: Reason, where_to: str) -> None:
    check_state(records.read(c.connection, case), *OPEN)
    values = {"state": State.REJECTED, "reason": reason, "remark": where_to, "public": False}
    records.move(c, case, Step.REJECTED, where_to, **values, **_NO_WAIT)


def merge(c: Change, case: int, into: int) -> None:
    """Its code leads to the other case from now on, whose own reporter decides."""
    row, main = records.read(c.connection, case), records.read(c.connection, into)
    check_state(row, *OPEN)
    check_state(main, *OPEN)
    if case == into or (row["state"] != State.RECEIVED and main["first_due"] > row["first_due"]):
        raise Refused("feedback.merge_into_earlier")
    values = {"state": State.DUPLICATE, "same_as": into, "public": False}
    records.move(c, case, Step.MERGED, **values, **_NO_WAIT)
    records.amend(c, into, people=main["people"] + row["people"])


def ask(c: Change, case: int, question: str) -> None:
    """One question stops the clock, and none does so once the case is late."""
    row, today = records.read(c.connection, case), records.today_of(c)
    check_state(row, State.RECEIVED, State.HANDLING)
    if records.has_step(c.connection, case, Step.ASKED):
        raise Refused("feedback.asked_already")
    stopped = None if days_late(row, today) else today
    records.move(c, case, Step.ASKED, question, state=State.ASKING, stopped_on=stopped)


def resume(c: Change, case: int, reply: str) -> None:
    """Go on, with the reporter's reply or without. The working days of the wait are added."""
    row, today = records.read(c.connection, case), records.today_of(c)
    check_state(row, State.ASKING)
    deadlines, stopped = Timing(c.connection).deadlines, row["stopped_on"] or today
    later = {it: _after_wait(deadlines, row[it], stopped, today) for it in ("first_due", "due")}
    first = reporters.update().filter_by(feedback=case, decides=True)
    c.connection.execute(first.values(reply=typed(reply)))
    values = {"state": State.HANDLING if row["body"] else State.RECEIVED, "stopped_on": None}
    row = records.move(c, case, Step.RESUMED, "", later["due"], **values, **later)
    telling.tell_lead(c, row, "feedback.notice_resumed")
