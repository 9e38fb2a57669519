"""The urgency and deadlines of a case, which are the strictest of its own and its merged cases'.

Lists and figures read `urgent`, `first_due` and `due` from indexes, so those columns hold the
result. While a case has merged cases, the `own_` columns hold what it would have without them.
"""

from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Connection

from hub.clock import localtime
from office.casework.feedback import store
from office.casework.feedback.rules import OPEN, Step
from office.casework.feedback.tables import FeedbackCase
from office.council.deadlines.calculator import Deadlines, load_deadlines
from office.council.deadlines.rules import Rule, stretch
from office.kit.changes import Change


class Terms(NamedTuple):
    urgent: bool
    first_due: date
    due: date


def terms_of(case: FeedbackCase) -> Terms:
    return Terms(case.urgent, case.first_due, case.due)


def own_terms(case: FeedbackCase) -> Terms:
    """Return the terms that a case would have if nothing were merged into it."""
    if case.own_first_due is None or case.own_due is None:
        return terms_of(case)
    return Terms(bool(case.own_urgent), case.own_first_due, case.own_due)


def inherits_urgency(connection: Connection, case_id: int) -> bool:
    """Return whether an urgent case is merged into this one."""
    return any(case.urgent for case in store.list_directly_merged(connection, case_id))


def columns_for(connection: Connection, case_id: int, own: Terms) -> dict[str, Any]:
    """Return the column values of a case that has these terms of its own."""
    merged = [
        carried_on(connection, case_id, terms_of(case), last_step(connection, case.id, Step.MERGED))
        for case in store.list_directly_merged(connection, case_id)
    ]
    urgent, first_dues, dues = zip(own, *merged, strict=True)
    strictest = Terms(any(urgent), min(first_dues), min(dues))
    kept = {f"own_{name}": value if merged else None for name, value in own._asdict().items()}
    return strictest._asdict() | kept


def moved_columns(case: FeedbackCase, terms: Terms, own: Terms) -> dict[str, Any]:
    """Return the column values after a step that moves the deadlines of the merged cases too."""
    kept = {"own_first_due": own.first_due, "own_due": own.due} if case.own_due else {}
    return terms._asdict() | kept


def settle(tx: Change, case_id: int | None) -> None:
    """Work out the terms of a case, and of those that it is merged into, after a merge or its end.

    A case that has ended keeps its record, unless it had taken on other terms.
    """
    while case_id:
        case = store.get_case(tx.connection, case_id)
        if case.state in OPEN or case.same_as or case.own_due:
            store.amend(tx, case.id, **columns_for(tx.connection, case.id, own_terms(case)))
        case_id = case.same_as


def last_step(connection: Connection, case_id: int, kind: Step) -> int:
    history = store.list_steps(connection, case_id)
    return max((step.id for step in history if step.step == kind), default=0)


def carried_on(connection: Connection, case_id: int, terms: Terms, since: int) -> Terms:
    """Return terms with the time that a case has been granted after its step `since`."""
    asked = None
    for step in store.list_steps(connection, case_id):
        day = localtime(step.at).date()
        asked = day if step.step == Step.ASKED else asked
        if step.id < since:
            continue
        if step.step == Step.RESUMED and asked and asked <= terms.first_due:
            terms = after_wait(load_deadlines(connection), terms, asked, day)
        elif step.step in (Step.EXTENDED, Step.REOPENED) and step.day:
            terms = terms._replace(due=max(terms.due, step.day))
    return terms


def after_wait(deadlines: Deadlines, terms: Terms, stopped: date, resumed: date) -> Terms:
    """Return terms extended by the working days on which the clock was stopped."""
    wait = Rule("", sum(map(deadlines.works, stretch(stopped, resumed)[1:])), True, "")
    first_due, due = (deadlines.by(wait, day).day for day in (terms.first_due, terms.due))
    return Terms(terms.urgent, first_due, due)
