"""Hands a merged body's open cases and time limits to its successor."""

from sqlalchemy import select

from office.casework.feedback import notifications, store
from office.casework.feedback.rules import AnswerState, Step
from office.casework.feedback.tables import FeedbackCase, answers, cases, limits, steps
from office.kit.changes import Change
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import Unit, unit
from office.kit.unit_merge import belongs_to_body, reassign_rows, select_rows


def on_unit_merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Move the open cases of `old` to `heir`, and return their number by catalogue key.

    Ended cases keep the old name.
    """
    people = people_in_units(tx.connection, unit.c.id == heir.id, tx.now)
    named = {"body": heir.name}
    led = select_rows(tx, cases, belongs_to_body(cases, old), store.IS_OPEN)
    unreviewed = answers.c.state.in_((AnswerState.DRAFT, AnswerState.SENT))
    step = {"step": Step.UNIT_MERGED, "text": f"{old.name} → {heir.name}", "body": heir.name}
    for case in map(FeedbackCase.from_row, led):
        person = case.person if case.person in people else ""
        store.amend(tx, case.id, body=heir.name, unit=heir.id, person=person)
        tx.insert(steps, feedback=case.id, at=tx.now, actor=tx.by.actor, **step)
        old_answers = answers.c.feedback == case.id, answers.c.unit == old.id
        reassign_rows(tx, answers, named, *old_answers, unreviewed)
        reassign_rows(tx, answers, {"unit": heir.id}, *old_answers)
        if not people:  # the old links are revoked, so the heir needs its own
            notifications.notify_lead(
                tx, store.get_case(tx.connection, case.id), "feedback.notice_given"
            )
    heirs_kinds = tx.connection.scalars(select(limits.c.kind).filter_by(unit=heir.id)).all()
    reassign_rows(
        tx, limits, {"unit": heir.id}, limits.c.unit == old.id, limits.c.kind.not_in(heirs_kinds)
    )
    return {"screening.handed_over": len(led)}
