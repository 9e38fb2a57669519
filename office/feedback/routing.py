"""What the centre does with a report, and the question that stops its clock."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.deadlines.rules import Rule, stretch
from office.feedback import records, telling
from office.feedback.receiving import typed
from office.feedback.rules import OPEN, Reason, State, Step, check_state, days_late
from office.feedback.tables import reporters
from office.feedback.timing import Timing

if TYPE_CHECKING:
    from office.kit.changes import Change
    from office.tasks.assigning import Body

_NO_WAIT = {"stopped_on": None, "asked_due": None}


def route(c: Change, case: int, lead: Body, *, urgent: bool = False, person: str = "") -> None:
    """Give a screened report its lead. Its deadline counts from the day it was received."""
    row = records.read(c.connection, case)
    check_state(row, State.RECEIVED)
    start, timing = row["received_on"], Timing(c.connection)
    due = timing.due(start, row["kind"], lead.unit, urgent=urgent).day
    if records.has_step(c.connection, case, Step.RESUMED) and not urgent:
        due = max(due, row["first_due"])  # the days of a question stay granted
    first = due
    if records.has_step(c.connection, case, Step.HANDED_BACK):  # which wins no time
        first, due = (min(due, row[it]) if urgent else row[it] for it in ("first_due", "due"))
    values = {"state": State.HANDLING, "first_due": first, "due": due, "urgent": urgent}
    row = records.move(c, case, Step.ROUTED, "", due, **values, **lead._asdict(), person=person)
    telling.tell_lead(c, row, "feedback.notice_given")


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
    deadlines = Timing(c.connection).deadlines
    waited = sum(map(deadlines.works, stretch(row["stopped_on"] or today, today)[1:]))
    later = {
        it: deadlines.by(Rule("", waited, True, ""), row[it]).day for it in ("first_due", "due")
    }
    first = reporters.update().filter_by(feedback=case, decides=True)
    c.connection.execute(first.values(reply=typed(reply)))
    values = {"state": State.HANDLING if row["body"] else State.RECEIVED, "stopped_on": None}
    row = records.move(c, case, Step.RESUMED, "", later["due"], **values, **later)
    telling.tell_lead(c, row, "feedback.notice_resumed")
