"""From a body's answer, over the centre's check, to the reporter's word."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.feedback import records, telling
from office.feedback.receiving import typed
from office.feedback.rules import AnswerState, State, Step, Verdict, check_state
from office.feedback.tables import answers, photos, reporters
from office.tasks.telling import with_deputies

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change

_ENDED = State.ANSWERED, State.DECLINED


def ask_extension(c: Change, case: int, until: date, why: str) -> None:
    row = records.read(c.connection, case)
    check_state(row, State.HANDLING)
    if until <= row["due"] or until < records.today_of(c):
        raise Refused("tasks.due_not_later")
    records.move(c, case, Step.EXTENSION_ASKED, why, until, asked_due=until)


def decide_extension(c: Change, case: int, *, granted: bool, why: str = "") -> None:
    """The original deadline stays, and with it every figure."""
    until = records.read(c.connection, case)["asked_due"]
    if until is None:
        raise Refused("feedback.moved_on")
    step = Step.EXTENDED if granted else Step.EXTENSION_REFUSED
    later = {"due": until, "extended": True} if granted else {}
    row = records.move(c, case, step, why, until, asked_due=None, **later)
    telling.tell_lead(c, row, f"feedback.notice_{step}", reason=why)


def draft(c: Change, case: int, text: str, *, team: str = "", declines: bool = False) -> int:
    """Add the lead's answer. Photos are added to it before it is sent."""
    row = records.read(c.connection, case)
    said = {"text": text, "team": team, "declines": declines, "day": records.today_of(c)}
    whose = {"owner": c.by.actor, "body": row["body"], "unit": row["unit"]}
    return int(c.insert(answers, feedback=case, state=AnswerState.DRAFT, **said, **whose))


def barred(connection: Connection, case: RowMapping, person: str, now: int) -> str:
    """Return why a person may not answer: a reopened case goes one level up, to another person."""
    if not case["reopened_on"]:
        return ""
    earlier = last_answer(connection, case["id"], AnswerState.PUBLISHED)
    if earlier and earlier["owner"] == person:
        return "feedback.another_person"
    if not case["person"] or person in with_deputies(connection, case["person"], now):
        return ""
    heads = telling.heads_of(connection, case, hall_time(now).date())
    return "" if person in heads else "feedback.one_level_up"


def send(c: Change, answer: int, *, on_paper: bool = False) -> None:
    """A clerk who types a body's paper is not the one who answers."""
    own, today = records.read(c.connection, answer, answers), records.today_of(c)
    row = records.read(c.connection, own["feedback"])
    check_state(row, State.HANDLING)
    if (own["state"], own["body"]) != (AnswerState.DRAFT, row["body"]):
        raise Refused("feedback.moved_on")
    if not on_paper and (why := barred(c.connection, row, c.by.actor, c.now)):
        raise Refused(why)
    c.update(answers, answer, state=AnswerState.SENT, day=today, owner=c.by.actor)
    waits = {"state": State.REVIEWING, "stopped_on": today, "asked_due": None}
    records.move(c, row["id"], Step.ANSWERED, **waits)


def send_back(c: Change, case: int, why: str) -> None:
    """The days that the answer lay with the centre count again."""
    c.update(answers, _sent(c, case)["id"], state=AnswerState.RETURNED)
    row = records.move(c, case, Step.RETURNED, why, state=State.HANDLING, stopped_on=None)
    telling.tell_lead(c, row, "feedback.notice_returned", reason=why)


def publish(c: Change, case: int) -> None:
    """The day of the answer counts, not the day of its check. Only a passed photo is proof."""
    own = _sent(c, case)
    passed = select(photos.c.id).filter_by(answer=own["id"]).where(photos.c.covered.is_not(None))
    proven = not own["declines"] and c.connection.scalar(passed.limit(1)) is not None
    c.update(answers, own["id"], state=AnswerState.PUBLISHED)
    days = {"done_on": own["day"], "published_on": records.today_of(c), "stopped_on": None}
    state = State.DECLINED if own["declines"] else State.ANSWERED
    records.move(c, case, Step.PUBLISHED, state=state, proven=proven, **days)


def confirm(c: Change, case: int, rating: int | None = None) -> None:
    """The caller has checked that this is the reporter's word."""
    _check_unjudged(records.read(c.connection, case), State.ANSWERED)
    records.move(c, case, Step.CONFIRMED, verdict=Verdict.SOLVED, proven=True, rating=rating)


def object_to(c: Change, case: int, ground: str, words: str) -> None:
    """Reopen a case, once. After that the reporter's "no" stands beside the answer.

    `ground` is one of our own keys. The reporter's `words` stay out of the log.
    """
    row, today = records.read(c.connection, case), records.today_of(c)
    _check_unjudged(row, *_ENDED)
    first = reporters.update().filter_by(feedback=case, decides=True)
    c.connection.execute(first.values(objection=typed(words)))
    if row["reopened_on"]:
        records.move(c, case, Step.DISPUTED, ground, verdict=Verdict.UNSOLVED, proven=False)
        return
    due = Deadlines(c.connection).due("case_again", today).day
    head = telling.next_up(c, row, last_answer(c.connection, case, AnswerState.PUBLISHED))
    anew = {"state": State.HANDLING, "done_on": None, "published_on": None, "proven": False}
    row = records.move(
        c, case, Step.REOPENED, ground, due, **anew, reopened_on=today, due=due, person=head
    )
    telling.tell_lead(c, row, "feedback.notice_reopened")


def last_answer(connection: Connection, case: int, state: AnswerState) -> RowMapping | None:
    found = select(answers).filter_by(feedback=case, state=state).order_by(answers.c.id.desc())
    return connection.execute(found.limit(1)).mappings().first()


def _sent(c: Change, case: int) -> RowMapping:
    check_state(records.read(c.connection, case), State.REVIEWING)
    own = last_answer(c.connection, case, AnswerState.SENT)
    assert own is not None
    return own


def _check_unjudged(case: RowMapping, *states: State) -> None:
    check_state(case, *states)
    if case["verdict"]:
        raise Refused("feedback.moved_on")
