"""Routes, passes on, rejects, merges and restores cases, and stops their clock for a question."""

from datetime import date
from typing import Any

from sqlalchemy import select

from hub.errors import UserError
from office.casework.feedback import alarms, notifications, store, terms
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.intake import clean_input
from office.casework.feedback.rules import (
    OPEN,
    UNCOUNTED,
    Reason,
    State,
    Step,
    check_state,
    days_late,
)
from office.casework.feedback.tables import FeedbackCase, cases, reporters
from office.casework.feedback.terms import Terms
from office.kit.changes import Change, history
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit

_NO_WAIT: dict[str, Any] = {"stopped_on": None, "asked_due": None}
_NO_LEAD: dict[str, Any] = {"state": State.RECEIVED, "body": "", "unit": None, "person": ""}


def route(tx: Change, case_id: int, lead: Body, *, urgent: bool = False, person: str = "") -> None:
    """Assign a screened report to its lead body. Its deadline counts from the day of receipt."""
    set_urgent(tx, case_id, urgent=urgent)
    case = store.get_case(tx.connection, case_id)
    own, timing = terms.own_terms(case), CaseDeadlines(tx.connection)
    due = timing.due(case.received_on, case.kind, lead.unit, urgent=own.urgent).day
    if store.has_step(tx.connection, case_id, Step.RESUMED) and not own.urgent:
        due = max(due, own.first_due)  # the days of a question stay granted
    if store.has_step(tx.connection, case_id, Step.HANDED_BACK):
        own = _retained(own, due)
    else:
        own = Terms(own.urgent, due, due)
    values = terms.columns_for(tx.connection, case_id, own) | lead._asdict()
    case = store.take_step(
        tx, case_id, Step.ROUTED, "", values["due"], **values, state=State.HANDLING, person=person
    )
    notifications.notify_lead(tx, case, "feedback.notice_given")


def set_urgent(tx: Change, case_id: int, *, urgent: bool) -> None:
    """Set or clear the urgency of a report that has no lead yet, and recalculate its deadline.

    Nothing changes while an urgent case is merged into it: the mark is then that case's.
    """
    case = store.get_case(tx.connection, case_id)
    check_state(case, State.RECEIVED)
    if case.urgent == urgent or terms.inherits_urgency(tx.connection, case_id):
        return
    due = CaseDeadlines(tx.connection).due(case.received_on, case.kind, urgent=urgent).day
    own = Terms(urgent, due, due)
    if store.has_step(tx.connection, case_id, Step.HANDED_BACK):
        own = _retained(terms.own_terms(case)._replace(urgent=urgent), due)
    elif not urgent:
        own = terms.carried_on(tx.connection, case_id, own, 0)
    store.amend(tx, case_id, **terms.columns_for(tx.connection, case_id, own))


def _retained(own: Terms, due: date) -> Terms:
    """Return the terms of a case that was handed back.

    Handing back wins no time, so both deadlines stay. Only urgency brings them forward, to `due`.
    """
    return Terms(True, min(due, own.first_due), min(due, own.due)) if own.urgent else own


def pass_on(tx: Change, case_id: int, lead: Body, reason: str) -> None:
    """Give a case to another lead body. Its deadline does not change."""
    case = store.get_case(tx.connection, case_id)
    check_state(case, State.HANDLING, State.ASKING)
    notifications.tell_to_stop(tx, case)
    case = store.take_step(
        tx, case_id, Step.PASSED_ON, reason, **lead._asdict(), person="", asked_due=None
    )
    notifications.notify_lead(tx, case, "feedback.notice_given")


def name_person(tx: Change, case_id: int, person: str) -> None:
    check_state(store.get_case(tx.connection, case_id), State.HANDLING, State.ASKING)
    case = store.take_step(tx, case_id, Step.NAMED, person=person)
    notifications.notify_lead(tx, case, "feedback.notice_given")


def return_case(tx: Change, case_id: int, reason: str) -> None:
    """Hand a case back to the centre as not the lead's. Its deadline does not change."""
    case = store.get_case(tx.connection, case_id)
    check_state(case, State.HANDLING)
    if case.reopened_on:
        raise UserError("feedback.answered_before")
    store.take_step(tx, case_id, Step.HANDED_BACK, reason)  # the step names who gave it back
    store.amend(tx, case_id, **_NO_LEAD, asked_due=None)


def reject(
    tx: Change, case_id: int, reason: Reason, where_to: str, *, with_merged: bool = False
) -> None:
    """Close an open case unhandled. `where_to` tells the reporter where to turn instead.

    The cases that were merged into it go on by themselves, unless `with_merged` is set.
    """
    case = store.get_case(tx.connection, case_id)
    check_state(case, *OPEN)
    notifications.tell_to_stop(tx, case)
    store.take_step(
        tx,
        case_id,
        Step.REJECTED,
        where_to,
        state=State.REJECTED,
        reason=reason,
        remark=where_to,
        public=False,
        **_NO_WAIT,
    )
    if not with_merged:
        release_merged(tx, case_id)


def merge(tx: Change, case_id: int, into: int) -> None:
    """Mark a case as a duplicate of another, which takes on its urgency and an earlier deadline.

    Its code then leads to the other case, and only that case's reporter gives the verdict.
    """
    case, main = store.get_case(tx.connection, case_id), store.get_case(tx.connection, into)
    check_state(case, *OPEN)
    check_state(main, *OPEN)
    if case_id == into:
        raise UserError("feedback.merge_into_itself")
    notifications.tell_to_stop(tx, case)
    store.take_step(
        tx, case_id, Step.MERGED, state=State.DUPLICATE, same_as=into, public=False, **_NO_WAIT
    )
    store.amend(tx, into, people=main.people + case.people)
    settle(tx, into)


def settle(tx: Change, case_id: int) -> None:
    """Work out a case's terms again, and tell the lead that works on it if they have changed."""
    before = store.main_case(tx.connection, store.get_case(tx.connection, case_id))
    terms.settle(tx, case_id)
    main = store.get_case(tx.connection, before.id)
    if not main.body or main.state not in OPEN:
        return
    if main.urgent and not before.urgent:
        notifications.notify_lead(tx, main, "feedback.notice_urgent")
    elif before.urgent and not main.urgent:
        notifications.notify_lead(tx, main, "feedback.notice_calmed")
    elif main.due != before.due:
        notifications.notify_lead(tx, main, "feedback.notice_due")


def restore(tx: Change, case_id: int, *, to_screening: bool = False) -> None:
    """Put a rejected or merged case back as it stood, or else among those that await screening.

    It is also screened again if its lead was dissolved meanwhile.
    It keeps the deadline that it had: a mistake of the centre wins nobody time.
    """
    case = store.get_case(tx.connection, case_id)
    check_state(case, *UNCOUNTED)
    dissolved = select(unit.c.id).where(
        unit.c.id == case.unit, unit.c.last_day < store.today_of(tx)
    )
    needs_lead = to_screening or tx.connection.scalar(dissolved)
    values = _NO_LEAD if needs_lead else _before_it_ended(tx, case)
    restored = store.take_step(tx, case_id, Step.RESTORED, **values, reason="", remark="")
    detach(tx, case)
    if restored.body:
        notifications.notify_lead(tx, restored, "feedback.notice_restored")


def _before_it_ended(tx: Change, case: FeedbackCase) -> dict[str, Any]:
    """Return a rejected or merged case's state, publicity and waits from when it was last open."""
    for revision in reversed(history(tx.connection, cases, case.id)):
        if revision.before and revision.before["state"] in OPEN:
            return {name: revision.before[name] for name in ("state", "public", *_NO_WAIT)}
    return {"state": State.HANDLING if case.body else State.RECEIVED}  # it was imported so


def detach(tx: Change, case: FeedbackCase) -> None:
    """Take a case out of the one that it is merged into, if any, which gets its own terms back."""
    if not case.same_as:
        return
    store.amend(tx, case.id, same_as=None, was_same_as=case.same_as)
    above: int | None = case.same_as
    while above:
        main = store.get_case(tx.connection, above)
        store.amend(tx, main.id, people=max(1, main.people - case.people))
        above = main.same_as
    settle(tx, case.same_as)


def release_merged(tx: Change, case_id: int, *, to_screening: bool = False) -> None:
    """Restore the cases that were merged into one that ends without an answer."""
    for case in store.list_directly_merged(tx.connection, case_id):
        restore(tx, case.id, to_screening=to_screening)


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
    later = terms.moved_columns(
        case,
        terms.after_wait(deadlines, terms.terms_of(case), stopped, today),
        terms.after_wait(deadlines, terms.own_terms(case), stopped, today),
    )
    first_reporter = reporters.update().filter_by(feedback=case_id, decides=True)
    tx.connection.execute(first_reporter.values(reply=clean_input(reply)))
    state = State.HANDLING if case.body else State.RECEIVED
    case = store.take_step(
        tx, case_id, Step.RESUMED, "", later["due"], state=state, stopped_on=None, **later
    )
    notifications.notify_lead(tx, case, "feedback.notice_resumed")
    alarms.heed(tx, case_id, reply)
