"""From a body's answer, over the centre's check, to the reporter's word."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.errors import UserError
from office.assignments.rules import check_extension
from office.deadlines.calculator import Deadlines
from office.feedback import notifications, store
from office.feedback.intake import clean_input
from office.feedback.reopening import barred
from office.feedback.rules import AnswerState, State, Step, Verdict, check_state
from office.feedback.tables import answers, photos, reporters

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change

_ENDED = State.ANSWERED, State.DECLINED


def ask_extension(tx: Change, case: int, until: date, reason: str) -> None:
    row = store.read(tx.connection, case)
    check_state(row, State.HANDLING)
    check_extension(until, row["due"], store.today_of(tx), pending=bool(row["asked_due"]))
    store.move(tx, case, Step.EXTENSION_ASKED, reason, until, asked_due=until)


def decide_extension(tx: Change, case: int, *, granted: bool, why: str = "") -> None:
    """The original deadline stays, and with it every figure."""
    until = store.read(tx.connection, case)["asked_due"]
    if until is None:
        raise UserError("feedback.moved_on")
    step = Step.EXTENDED if granted else Step.EXTENSION_REFUSED
    later = {"due": until, "extended": True} if granted else {}
    row = store.move(tx, case, step, why, until, asked_due=None, **later)
    notifications.notify_lead(tx, row, f"feedback.notice_{step}", reason=why)


def draft(tx: Change, case: int, text: str, *, team: str = "", declines: bool = False) -> int:
    """Add the lead's answer. Photos are added to it before it is sent."""
    row = store.read(tx.connection, case)
    said = {"text": text, "team": team, "declines": declines, "day": store.today_of(tx)}
    whose = {"owner": tx.by.actor, "body": row["body"], "unit": row["unit"]}
    return int(tx.insert(answers, feedback=case, state=AnswerState.DRAFT, **said, **whose))


def send(tx: Change, answer: int, *, on_paper: bool = False) -> None:
    """A clerk who types a body's paper is not the one who answers."""
    own, today = store.read(tx.connection, answer, answers), store.today_of(tx)
    row = store.read(tx.connection, own["feedback"])
    check_state(row, State.HANDLING)
    if (own["state"], own["body"]) != (AnswerState.DRAFT, row["body"]):
        raise UserError("feedback.moved_on")
    if not on_paper and (reason := barred(tx.connection, row, tx.by.actor, tx.now)):
        raise UserError(reason)
    tx.update(answers, answer, state=AnswerState.SENT, day=today, owner=tx.by.actor)
    waits = {"state": State.REVIEWING, "stopped_on": today, "asked_due": None}
    store.move(tx, row["id"], Step.ANSWERED, **waits)


def send_back(tx: Change, case: int, reason: str) -> None:
    """The days that the answer lay with the centre count again."""
    tx.update(answers, _sent(tx, case)["id"], state=AnswerState.RETURNED)
    row = store.move(tx, case, Step.RETURNED, reason, state=State.HANDLING, stopped_on=None)
    notifications.notify_lead(tx, row, "feedback.notice_returned", reason=reason)


def publish(tx: Change, case: int) -> None:
    """The day of the answer counts, not the day of its check. Only a passed photo is proof."""
    row = _sent(tx, case)
    passed = select(photos.c.id).filter_by(answer=row["id"]).where(photos.c.covered.is_not(None))
    proven = not row["declines"] and tx.connection.scalar(passed.limit(1)) is not None
    tx.update(answers, row["id"], state=AnswerState.PUBLISHED)
    days = {"done_on": row["day"], "published_on": store.today_of(tx), "stopped_on": None}
    state = State.DECLINED if row["declines"] else State.ANSWERED
    store.move(tx, case, Step.PUBLISHED, state=state, proven=proven, **days)


def confirm(tx: Change, case: int, rating: int | None = None) -> None:
    """The caller has checked that this is the reporter's word."""
    _check_unjudged(store.read(tx.connection, case), State.ANSWERED)
    store.move(tx, case, Step.CONFIRMED, verdict=Verdict.SOLVED, proven=True, rating=rating)


def object_to(tx: Change, case: int, ground: str, words: str) -> None:
    """Reopen a case, once. After that the reporter's "no" stands beside the answer.

    `ground` is one of our own keys. The reporter's `words` stay out of the log.
    """
    row, today = store.read(tx.connection, case), store.today_of(tx)
    _check_unjudged(row, *_ENDED)
    first = reporters.update().filter_by(feedback=case, decides=True)
    tx.connection.execute(first.values(objection=clean_input(words)))
    if row["reopened_on"]:
        store.move(tx, case, Step.DISPUTED, ground, verdict=Verdict.UNSOLVED, proven=False)
        return
    due = Deadlines(tx.connection).due("case_again", today).day
    head = notifications.next_up(tx, row, last_answer(tx.connection, case, AnswerState.PUBLISHED))
    anew = {"state": State.HANDLING, "done_on": None, "published_on": None, "proven": False}
    row = store.move(
        tx, case, Step.REOPENED, ground, due, **anew, reopened_on=today, due=due, person=head
    )
    notifications.notify_lead(tx, row, "feedback.notice_reopened")


def last_answer(connection: Connection, case: int, state: AnswerState) -> RowMapping | None:
    query = select(answers).filter_by(feedback=case, state=state).order_by(answers.c.id.desc())
    return connection.execute(query.limit(1)).mappings().first()


def _sent(tx: Change, case: int) -> RowMapping:
    check_state(store.read(tx.connection, case), State.REVIEWING)
    row = last_answer(tx.connection, case, AnswerState.SENT)
    assert row is not None
    return row


def _check_unjudged(case: RowMapping, *states: State) -> None:
    check_state(case, *states)
    if case["verdict"]:
        raise UserError("feedback.moved_on")
