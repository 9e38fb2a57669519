"""Says in SQL what waits for the centre, and which cases have a mark."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import exists, func

from office.feedback.additions import TO_RELAY
from office.feedback.rules import WAITS_FOR_WORD, AnswerState, Mark, State, Verdict
from office.feedback.store import overdue
from office.feedback.tables import answers, cases, photos

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement

it = cases.c
UNSCREENED = it.state == State.RECEIVED
_HANDLING = it.state == State.HANDLING
_SAME_BODY = exists().where(
    answers.c.feedback == it.id, answers.c.state == AnswerState.PUBLISHED, answers.c.unit == it.unit
)
# From a reporter and not judged. The functions keep the planner on the index by case.
_NEW_PHOTO = exists().where(
    photos.c.feedback == it.id,
    func.coalesce(photos.c.answer, 0) == 0,
    func.coalesce(photos.c.covered, "") == "",
    photos.c.boxes.is_(None),
)
NEEDS = {
    "screening": UNSCREENED,
    "urgent": UNSCREENED & it.urgent,
    "review": it.state == State.REVIEWING,
    "extension": it.state.in_((State.HANDLING, State.ASKING)) & it.asked_due.is_not(None),
    # Reopened, still with the body that answered, and that has no other head.
    "person": _HANDLING & it.reopened_on.is_not(None) & (it.person == "") & _SAME_BODY,
    "photos": it.state.in_((State.HANDLING, State.ASKING)) & _NEW_PHOTO,
    "relay": TO_RELAY,
}


def marks(today: date) -> dict[str, ColumnElement[bool]]:
    """Return for each mark the cases of which `rules.mark_of` gives it."""
    # Nearly all are answered: as a truth value, it keeps the database on the list's own index.
    in_time, answered = ~overdue(today), (it.state == State.ANSWERED).is_(True)
    silent, recent = answered & (it.verdict == ""), it.published_on >= today - WAITS_FOR_WORD
    return {
        Mark.RECEIVED: UNSCREENED & in_time,
        Mark.HANDLING: _HANDLING & in_time & it.reopened_on.is_(None),
        Mark.ASKING: (it.state == State.ASKING) & in_time,
        Mark.REVIEWING: NEEDS["review"] & in_time,
        Mark.REOPENED: _HANDLING & in_time & it.reopened_on.is_not(None),
        Mark.OVERDUE: overdue(today),
        Mark.WAITING: silent & recent,
        Mark.PROVEN: silent & ~recent & it.proven,
        Mark.CONFIRMED: answered & (it.verdict == Verdict.SOLVED),
        Mark.UNPROVEN: silent & ~recent & ~it.proven,
        Mark.DISPUTED: answered & (it.verdict == Verdict.UNSOLVED),
        **{mark: it.state == mark for mark in (Mark.DECLINED, Mark.REJECTED, Mark.DUPLICATE)},
    }
