"""Adds questions to the queue, and records what the secretariat decides.

A question has the id of its submission, which holds what the voter sent.
"""

from collections.abc import Sequence
from datetime import date

from msgspec import json, structs
from sqlalchemy import select

from hub.auth.keys import Key
from hub.errors import UserError
from hub.settings import Settings
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_one
from office.kit.notices import notify
from office.kit.numbering import take_number
from office.public.submissions import store
from office.public.submissions.mail import tell_sender
from office.public.voter_questions import queries
from office.public.voter_questions.queries import Group
from office.public.voter_questions.rules import (
    OPEN,
    OWN_PATH,
    TRACK,
    WITH_REPLY,
    Decision,
    Reason,
    State,
)
from office.public.voter_questions.tables import VoterQuestion, openings, questions, texts

MAX_NEW = 2000  # unread questions of one session


def open_until(tx: Change, session: int, last_day: date | None) -> None:
    """Open a session's queue to the portal until `last_day`, or close it if that is None."""
    if tx.connection.scalar(select(openings.c.id).filter_by(id=session)):
        tx.delete(openings, session)
    if last_day:
        tx.insert(openings, id=session, last_day=last_day)


def receive(tx: Change, submission: int, session: int, topic: str = "") -> None:
    """Queue a question from the portal, or raise UserError if the queue is closed or full."""
    current = queries.open_session(tx.connection, tx.now)
    if current is None or current.id != session:
        raise UserError("voter_questions.not_open")
    unread = questions.c.session == session, questions.c.state == State.NEW
    if queries.count(tx.connection, *unread) >= MAX_NEW:
        raise UserError("voter_questions.full")
    known = any(entry.id == topic for entry in current.topics)
    add(tx, submission, session, topic if known else "", by_hotline=False)


def add(tx: Change, submission: int, session: int, topic: str, *, by_hotline: bool) -> None:
    tx.insert(
        questions,
        id=submission,
        session=session,
        number=_next_number(tx, session),
        by_hotline=by_hotline,
        topic=topic,
        changed_at=tx.now,
        **structs.asdict(Decision(State.NEW)),
    )


def decision_of(question: VoterQuestion) -> Decision:
    return Decision(
        question.state, question.person, question.recipient, question.due, question.reason
    )


def decide(tx: Change, settings: Settings, group: Group, decision: Decision) -> None:
    """Give all questions of a group a decision, with the group's wording and reply."""
    if decision.person not in ("", group.first.person):
        notify(tx.connection, decision.person, "voter_questions.passed", tx.now, link=OWN_PATH)
    seal = store.key_of(settings)
    wording = queries.without_senders(seal, group.rows, group.wording)
    words = {"wording": _sealed(seal, wording), "reply": _sealed(seal, group.reply)}
    shared = {"number": group.first.number, "changed_at": tx.now, **structs.asdict(decision)}
    for question in group.rows:
        tx.update(questions, question.id, **shared)
        tx.connection.execute(texts.delete().filter_by(id=question.id))
        if not question.erased_at:
            tx.connection.execute(texts.insert().values(id=question.id, **words))
        if decision.state in OPEN:
            store.set_track(tx.connection, question.id, TRACK)  # opens it again
        else:
            store.close(tx.connection, question.id, tx.now)
        if decision.state != question.state:
            tell_sender(tx.connection, settings, question.id, tx.now)


def merge(tx: Change, settings: Settings, groups: Sequence[Group]) -> None:
    """Merge groups into the one that is decided, or else into the first.

    Raise UserError if more than one is decided.
    """
    decided = [group for group in groups if group.first.state != State.NEW]
    if len(groups) < 2 or decided[1:]:
        raise UserError("voter_questions.cannot_group")
    kept = (decided or groups)[0]
    rows = [*kept.rows, *(row for group in groups if group is not kept for row in group.rows)]
    decide(tx, settings, kept._replace(rows=rows), decision_of(kept.first))


def separate(tx: Change, question: VoterQuestion) -> None:
    """Return one question of a group to the queue, in the voter's own words."""
    new = structs.asdict(Decision(State.NEW))
    tx.update(
        questions, question.id, number=_next_number(tx, question.session), changed_at=tx.now, **new
    )
    tx.connection.execute(texts.delete().filter_by(id=question.id))
    store.set_track(tx.connection, question.id, TRACK)


def forget_wording(tx: Change, group: Group) -> None:
    """Let an undecided group speak in its own words again, once their author has left it."""
    if group.first.state == State.NEW and not group.reply:
        tx.connection.execute(texts.delete().where(texts.c.id.in_(row.id for row in group.rows)))


def cancel(tx: Change, session: int) -> None:
    """Close the queue of a session that is deleted, so that no voter waits for it."""
    open_until(tx, session, None)
    rejected = structs.asdict(Decision(State.REJECTED, reason=Reason.CANCELLED))
    unfinished = questions.c.session == session, questions.c.state.not_in(WITH_REPLY)
    for question in fetch_all(tx.connection, VoterQuestion, queries.STANDING.where(*unfinished)):
        tx.update(questions, question.id, changed_at=tx.now, **rejected)
        store.close(tx.connection, question.id, tx.now)


def erase(tx: Change, settings: Settings, question: int) -> list[str]:
    """Take an erased question out of the queue. Others of its group keep their wording.

    Return the catalogue keys that explain what could not be erased.
    """
    row = fetch_one(tx.connection, VoterQuestion, select(questions).filter_by(id=question))
    tx.update(questions, question, state=State.ERASED, changed_at=tx.now)
    same = questions.c.session == row.session, questions.c.number == row.number
    kept = {
        "voter_questions.kept_group": queries.count(tx.connection, *same),
        "voter_questions.kept_spoken": row.state == State.RAISED,
    }
    return [key for key, applies in kept.items() if applies]


def _next_number(tx: Change, session: int) -> int:
    return take_number(tx.connection, questions.c.number, session=session)


def _sealed(seal: Key, text: str) -> bytes:
    """Encrypt a text in the form of a submission's content."""
    return seal.seal(json.encode(store.Content(text=text)))
