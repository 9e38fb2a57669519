"""The SQL conditions for what waits for the centre, and for each status of a case."""

from datetime import date

from sqlalchemy import ColumnElement, exists, func, select

from office.casework.feedback.additions import LED_FAMILY, TO_RELAY
from office.casework.feedback.rules import VERDICT_PERIOD, AnswerState, Mark, State, Verdict
from office.casework.feedback.store import overdue
from office.casework.feedback.tables import answers, cases, photos

UNSCREENED = cases.c.state == State.RECEIVED
_HANDLING = cases.c.state == State.HANDLING
_SAME_BODY = exists().where(
    answers.c.feedback == cases.c.id,
    answers.c.state == AnswerState.PUBLISHED,
    answers.c.unit == cases.c.unit,
)


def _has_new_photo(case_id: ColumnElement[int]) -> ColumnElement[bool]:
    # The functions keep the planner on the index by case.
    return exists().where(
        photos.c.feedback == case_id,
        func.coalesce(photos.c.answer, 0) == 0,
        func.coalesce(photos.c.covered, "") == "",
        photos.c.boxes.is_(None),
    )


_WITH_MERGED_PHOTO = select(LED_FAMILY.c.main).where(_has_new_photo(LED_FAMILY.c.id))
NEEDS = {
    "screening": UNSCREENED,
    "urgent": cases.c.urgent & (UNSCREENED | TO_RELAY),
    "review": cases.c.state == State.REVIEWING,
    "extension": cases.c.state.in_((State.HANDLING, State.ASKING)) & cases.c.asked_due.is_not(None),
    # Reopened, still with the body that answered, and that has no other head.
    "person": _HANDLING & cases.c.reopened_on.is_not(None) & (cases.c.person == "") & _SAME_BODY,
    "photos": cases.c.state.in_((State.HANDLING, State.ASKING))
    & (_has_new_photo(cases.c.id) | cases.c.id.in_(_WITH_MERGED_PHOTO)),
    "relay": TO_RELAY,
}


def marks(today: date) -> dict[str, ColumnElement[bool]]:
    """Return for each status the SQL condition that matches what `rules.mark_of` gives."""
    # Nearly all are answered: as a truth value, it keeps the database on the list's own index.
    in_time, answered = ~overdue(today), (cases.c.state == State.ANSWERED).is_(True)
    without_verdict, recent = (
        answered & (cases.c.verdict == ""),
        cases.c.published_on >= today - VERDICT_PERIOD,
    )
    return {
        Mark.RECEIVED: UNSCREENED & in_time,
        Mark.HANDLING: _HANDLING & in_time & cases.c.reopened_on.is_(None),
        Mark.ASKING: (cases.c.state == State.ASKING) & in_time,
        Mark.REVIEWING: NEEDS["review"] & in_time,
        Mark.REOPENED: _HANDLING & in_time & cases.c.reopened_on.is_not(None),
        Mark.OVERDUE: overdue(today),
        Mark.WAITING: without_verdict & recent,
        Mark.PROVEN: without_verdict & ~recent & cases.c.proven,
        Mark.CONFIRMED: answered & (cases.c.verdict == Verdict.SOLVED),
        Mark.UNPROVEN: without_verdict & ~recent & ~cases.c.proven,
        Mark.DISPUTED: answered & (cases.c.verdict == Verdict.UNSOLVED),
        **{mark: cases.c.state == mark for mark in (Mark.DECLINED, Mark.REJECTED, Mark.DUPLICATE)},
    }
