"""Makes a case urgent when words that come after the report suggest an emergency."""

from sqlalchemy import Connection

from office.casework.feedback import notifications, store, terms
from office.casework.feedback.cues import is_emergency
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.rules import OPEN, State, Step
from office.casework.feedback.tables import FeedbackCase, cases
from office.kit.changes import Change, history


def heed(tx: Change, case_id: int, words: str) -> None:
    """Make an open case urgent if a citizen's new words suggest an emergency, and tell its lead.

    A lead's urgent deadline counts from today, so that the case is not overdue at once.
    """
    if not is_emergency(words):
        return
    case = store.get_case(tx.connection, case_id)
    own = terms.own_terms(case)
    if own.urgent or case.state not in OPEN:
        return
    start = case.received_on if case.state == State.RECEIVED else store.today_of(tx)
    due = CaseDeadlines(tx.connection).due(start, case.kind, urgent=True).day
    urgent = terms.Terms(True, min(own.first_due, due), min(own.due, due))
    store.amend(tx, case_id, **terms.columns_for(tx.connection, case_id, urgent))
    if case.body:
        store.add_step(tx, case_id, Step.ALARMED)
        alarmed = store.get_case(tx.connection, case_id)
        notifications.notify_lead(tx, alarmed, "feedback.notice_urgent")


def is_alarmed(connection: Connection, case: FeedbackCase) -> bool:
    """Return whether a case is urgent only because of words that came after its screening."""
    if not terms.own_terms(case).urgent:
        return False
    deciding = (Step.ALARMED, Step.CALMED, Step.ROUTED)
    taken = [step.step for step in store.list_steps(connection, case.id) if step.step in deciding]
    return taken[-1:] == [Step.ALARMED]


def calm(tx: Change, case_id: int) -> None:
    """Give a case back the terms that it had before a false alarm, and tell its lead."""
    connection = tx.connection
    earlier = (
        terms.own_terms(FeedbackCase.from_mapping(revision.before))
        for revision in reversed(history(connection, cases, case_id))
        if revision.before
    )
    usual = next(own for own in earlier if not own.urgent)
    alarm = terms.last_step(connection, case_id, Step.ALARMED)
    usual = terms.carried_on(connection, case_id, usual, alarm)
    store.amend(tx, case_id, **terms.columns_for(connection, case_id, usual))
    store.add_step(tx, case_id, Step.CALMED)
    if not (case := store.get_case(connection, case_id)).urgent:
        notifications.notify_lead(tx, case, "feedback.notice_calmed")
