"""A merged body's open cases and its deadlines go to its heir. Ended cases keep the old name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.feedback import records
from office.feedback.rules import AnswerState
from office.feedback.tables import answers, cases, limits
from office.kit.handing_over import hand_over, of_body, rows_of
from office.kit.rights.actors import people_of
from office.kit.rights.tables import unit

if TYPE_CHECKING:
    from sqlalchemy import Row

    from office.kit.changes import Change


def merged(c: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    people, named = people_of(c.connection, unit.c.id == heir.id, c.now), {"body": heir.name}
    led = rows_of(c, cases, of_body(cases, old), records.IS_OPEN)
    unjudged = answers.c.state.in_((AnswerState.DRAFT, AnswerState.SENT))
    for case in led:
        person = case.person if case.person in people else ""
        records.amend(c, case.id, **named, unit=heir.id, person=person)
        own = answers.c.feedback == case.id, answers.c.unit == old.id
        hand_over(c, answers, named, *own, unjudged)
        hand_over(c, answers, {"unit": heir.id}, *own)
    has = c.connection.scalars(select(limits.c.kind).filter_by(unit=heir.id)).all()
    hand_over(c, limits, {"unit": heir.id}, limits.c.unit == old.id, limits.c.kind.not_in(has))
    return {"screening.handed_over": len(led)}
