"""Takes a body's answer from its draft, through the centre's review, to the reporter's verdict."""

from datetime import date
from typing import Any

from sqlalchemy import Connection, select

from hub.errors import UserError
from office.casework.assignments.rules import check_extension
from office.casework.feedback import alarms, notifications, store, terms
from office.casework.feedback.intake import clean_input
from office.casework.feedback.reopening import why_cannot_answer
from office.casework.feedback.rules import AnswerState, State, Step, Verdict, check_state
from office.casework.feedback.tables import CaseAnswer, FeedbackCase, answers, photos, reporters
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change
from office.kit.database.records import fetch_first

_ENDED = State.ANSWERED, State.DECLINED


def ask_extension(tx: Change, case_id: int, until: date, reason: str) -> None:
    case = store.get_case(tx.connection, case_id)
    check_state(case, State.HANDLING)
    check_extension(until, case.due, store.today_of(tx), pending=bool(case.asked_due))
    store.take_step(tx, case_id, Step.EXTENSION_ASKED, reason, until, asked_due=until)


def decide_extension(tx: Change, case_id: int, *, granted: bool, why: str = "") -> None:
    """Grant or refuse the requested extension, and notify the lead.

    The original deadline stays, so no statistic changes.
    """
    case = store.get_case(tx.connection, case_id)
    if (until := case.asked_due) is None:
        raise UserError("feedback.moved_on")
    step = Step.EXTENDED if granted else Step.EXTENSION_REFUSED
    own = terms.own_terms(case)
    later = terms.moved_columns(
        case, terms.terms_of(case)._replace(due=until), own._replace(due=max(own.due, until))
    )
    extension: dict[str, Any] = later | {"extended": True} if granted else {}
    case = store.take_step(tx, case_id, step, why, until, asked_due=None, **extension)
    notifications.notify_lead(tx, case, f"feedback.notice_{step}", reason=why)


def draft(tx: Change, case_id: int, text: str, *, team: str = "", declines: bool = False) -> int:
    """Add a draft of the lead's answer and return its id. Photos are added before it is sent."""
    case = store.get_case(tx.connection, case_id)
    content = {"text": text, "team": team, "declines": declines, "day": store.today_of(tx)}
    author = {"owner": tx.by.actor, "body": case.body, "unit": case.unit}
    return int(tx.insert(answers, feedback=case_id, state=AnswerState.DRAFT, **content, **author))


def send(tx: Change, answer_id: int, *, on_paper: bool = False) -> None:
    """Send a draft answer to the centre for review, and stop the case's clock.

    With `on_paper`, a clerk has typed in the body's paper answer. The limits on who may answer a
    reopened case do not apply to that clerk.
    """
    draft_answer, today = store.get_answer(tx.connection, answer_id), store.today_of(tx)
    case = store.get_case(tx.connection, draft_answer.feedback)
    check_state(case, State.HANDLING)
    if (draft_answer.state, draft_answer.body) != (AnswerState.DRAFT, case.body):
        raise UserError("feedback.moved_on")
    if not on_paper and (reason := why_cannot_answer(tx.connection, case, tx.by.actor, tx.now)):
        raise UserError(reason)
    tx.update(answers, answer_id, state=AnswerState.SENT, day=today, owner=tx.by.actor)
    store.take_step(
        tx, case.id, Step.ANSWERED, state=State.REVIEWING, stopped_on=today, asked_due=None
    )


def send_back(tx: Change, case_id: int, reason: str) -> None:
    """Return the answer to the lead for correction.

    The days that it waited at the centre count against the deadline again.
    """
    tx.update(answers, _answer_under_review(tx, case_id).id, state=AnswerState.RETURNED)
    case = store.take_step(
        tx, case_id, Step.RETURNED, reason, state=State.HANDLING, stopped_on=None
    )
    notifications.notify_lead(tx, case, "feedback.notice_returned", reason=reason)


def publish(tx: Change, case_id: int) -> None:
    """Publish the answer under review, which closes the case.

    The case is done on the day of the answer, not of its review. Only a photo that the centre has
    approved counts as proof.
    """
    answer = _answer_under_review(tx, case_id)
    approved_photos = (
        select(photos.c.id).filter_by(answer=answer.id).where(photos.c.covered.is_not(None))
    )
    proven = not answer.declines and tx.connection.scalar(approved_photos.limit(1)) is not None
    tx.update(answers, answer.id, state=AnswerState.PUBLISHED)
    state = State.DECLINED if answer.declines else State.ANSWERED
    store.take_step(
        tx,
        case_id,
        Step.PUBLISHED,
        state=state,
        proven=proven,
        done_on=answer.day,
        published_on=store.today_of(tx),
        stopped_on=None,
    )


def confirm(tx: Change, case_id: int, rating: int | None = None) -> None:
    """Record the verdict "solved". The caller has checked that the reporter gave it."""
    _check_awaits_verdict(store.get_case(tx.connection, case_id), State.ANSWERED)
    store.take_step(tx, case_id, Step.CONFIRMED, verdict=Verdict.SOLVED, proven=True, rating=rating)


def object_to(tx: Change, case_id: int, ground: str, words: str) -> None:
    """Record the reporter's objection, which reopens the case the first time.

    A second objection is only shown beside the answer. `ground` is one of our own keys. The
    reporter's `words` stay out of the change log.
    """
    case, today = store.get_case(tx.connection, case_id), store.today_of(tx)
    _check_awaits_verdict(case, *_ENDED)
    first_reporter = reporters.update().filter_by(feedback=case_id, decides=True)
    tx.connection.execute(first_reporter.values(objection=clean_input(words)))
    if case.reopened_on:
        store.take_step(tx, case_id, Step.DISPUTED, ground, verdict=Verdict.UNSOLVED, proven=False)
        return
    due = Deadlines(tx.connection).due("case_again", today).day
    head = notifications.find_other_head(
        tx, case, last_answer(tx.connection, case_id, AnswerState.PUBLISHED)
    )
    later = terms.moved_columns(
        case, terms.terms_of(case)._replace(due=due), terms.own_terms(case)._replace(due=due)
    )
    case = store.take_step(
        tx,
        case_id,
        Step.REOPENED,
        ground,
        due,
        state=State.HANDLING,
        done_on=None,
        published_on=None,
        proven=False,
        **later,
        reopened_on=today,
        person=head,
    )
    notifications.notify_lead(tx, case, "feedback.notice_reopened")
    alarms.heed(tx, case_id, words)


def last_answer(connection: Connection, case_id: int, state: AnswerState) -> CaseAnswer | None:
    query = select(answers).filter_by(feedback=case_id, state=state).order_by(answers.c.id.desc())
    return fetch_first(connection, CaseAnswer, query.limit(1))


def _answer_under_review(tx: Change, case_id: int) -> CaseAnswer:
    check_state(store.get_case(tx.connection, case_id), State.REVIEWING)
    answer = last_answer(tx.connection, case_id, AnswerState.SENT)
    assert answer is not None  # a case is under review only after an answer was sent
    return answer


def _check_awaits_verdict(case: FeedbackCase, *states: State) -> None:
    check_state(case, *states)
    if case.verdict:
        raise UserError("feedback.moved_on")
