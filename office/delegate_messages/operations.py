"""Delivers a message, and records what the delegate or the Office does with it."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from msgspec import json
from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.delegate_messages import queries
from office.delegate_messages.jobs import NOTIFY
from office.delegate_messages.rules import (
    CAN_BE_TAKEN_UP,
    OWED,
    TRACK,
    WITH_DELEGATE,
    State,
    StepKind,
)
from office.delegate_messages.tables import messages, reminders, steps, switches
from office.kit.jobs import enqueue
from office.letters.earlier_petitions import has_words
from office.petitions import store as petitions
from office.petitions.directory import Directory
from office.petitions.rules import Source
from office.privacy.reporters import mask_personal_data
from office.submissions import store
from office.submissions.mail import tell_sender
from office.submissions.tables import submissions

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Row

    from hub.auth.keys import Key
    from hub.settings import Settings
    from office.kit.changes import Change

MAX_WAITING = 500  # for one delegate
CAN_BE_PROTECTED = (*WITH_DELEGATE, State.CLOSED)


def deliver(tx: Change, submission_id: int, delegate_key: str) -> None:
    """Give a submission to one of `queries.recipients`, from any track or another delegate."""
    connection = tx.connection
    name = queries.recipients(connection, tx.now).get(delegate_key)
    if name is None:
        raise UserError("delegate_messages.no_such_delegate")
    waiting = messages.c.state == State.WAITING, messages.c.delegate == delegate_key
    if queries.count(connection, *waiting) >= MAX_WAITING:
        raise UserError("delegate_messages.full")
    assign(tx, submission_id, delegate_key, name)
    enqueue(connection, NOTIFY)


def assign(tx: Change, submission: int, delegate_key: str, name: str) -> None:
    """Start the time that a delegate has to answer."""
    connection = tx.connection
    days = timedelta(days=queries.read_switches(connection).answer_days)
    due = localtime(tx.now).date() + days
    values = {"delegate": delegate_key, "name": name, "state": State.WAITING, "due": due}
    earlier = connection.execute(select(messages).filter_by(id=submission)).first()
    if earlier and (earlier.petition or earlier.question):  # it must not be taken up twice
        values["state"] = State.PETITION if earlier.petition else State.QUESTION
    if earlier:
        tx.update(messages, submission, **values)
    else:
        tx.insert(messages, id=submission, question="", **values)
    store.set_track(connection, submission, TRACK)
    if values["state"] == State.QUESTION:
        store.close(connection, submission, tx.now)
    connection.execute(reminders.delete().filter_by(id=submission))
    _add_step(tx, submission, StepKind.DELIVERED, name)


def answer(tx: Change, settings: Settings, row: Row[Any], text: str) -> None:
    """Send the delegate's words to the voter. What was taken up stays so."""
    _require(row, WITH_DELEGATE)
    _add_step(tx, row.id, StepKind.ANSWERED, row.name, _sealed(settings, text))
    if row.state == State.WAITING:
        _finish(tx, row, State.ANSWERED)
    tell_sender(tx.connection, settings, row.id, tx.now)


def answer_for_office(tx: Change, settings: Settings, row: Row[Any], text: str) -> None:
    _require(row, OWED)
    _add_step(tx, row.id, StepKind.OFFICE_ANSWERED, row.name, _sealed(settings, text))
    _finish(tx, row, State.CLOSED)
    tell_sender(tx.connection, settings, row.id, tx.now)


def protect(tx: Change, row: Row[Any]) -> None:
    """Take what may be a denunciation away from the delegate, and keep it until a clerk decides."""
    _require(row, CAN_BE_PROTECTED)
    tx.update(messages, row.id, state=State.PROTECTED)
    store.set_track(tx.connection, row.id, TRACK)  # an answered one is open again
    _add_step(tx, row.id, StepKind.PROTECTED, row.name)


def take_up_as_petition(
    tx: Change, settings: Settings, row: Row[Any], text: str, place: str
) -> None:
    _require(row, CAN_BE_TAKEN_UP)
    seal, today = store.key_of(settings), localtime(tx.now).date()
    petition = petitions.add(
        tx,
        text=without_sender(seal, row, text),
        received=today,
        source=Source.ONLINE,
        **Directory(tx.connection).place(without_sender(seal, row, place), today),
    )
    _add_step(tx, row.id, StepKind.PETITION, row.name)
    _finish(tx, row, State.PETITION, petition=petition)
    store.reopen(tx.connection, row.id)  # until the petition is answered
    tell_sender(tx.connection, settings, row.id, tx.now)


def plan_question(tx: Change, settings: Settings, row: Row[Any], topic: str, text: str) -> None:
    """Keep the wording of a question until a session can receive it."""
    _require(row, CAN_BE_TAKEN_UP)
    words = _sealed(settings, text, topic=topic)
    if row.state == State.PLANNED:
        planned = steps.update().filter_by(message=row.id, kind=StepKind.PLANNED)
        tx.connection.execute(planned.values(words=words))
        return
    tx.update(messages, row.id, state=State.PLANNED)
    store.set_track(tx.connection, row.id, TRACK)
    _add_step(tx, row.id, StepKind.PLANNED, row.name, words)
    tell_sender(tx.connection, settings, row.id, tx.now)


def record_question(tx: Change, row: Row[Any], session: int, question: str) -> None:
    """Note the question form that a session has received."""
    _require(row, CAN_BE_TAKEN_UP)
    _add_step(tx, row.id, StepKind.QUESTION, row.name)
    _finish(tx, row, State.QUESTION, session=session, question=question)


def plan_again(tx: Change, session: int) -> None:
    """Give back to their delegates the questions of a session that is deleted."""
    handed_in = messages.c.state == State.QUESTION, messages.c.session == session
    intact = queries.MESSAGES.where(*handed_in).where(submissions.c.erased_at.is_(None))
    for row in tx.connection.execute(intact).all():
        tx.update(messages, row.id, state=State.PLANNED, session=None, question="")
        tx.connection.execute(steps.delete().filter_by(message=row.id, kind=StepKind.QUESTION))
        store.set_track(tx.connection, row.id, TRACK)


def erase(tx: Change, settings: Settings, message: int) -> list[str]:
    """Mark a message as erased, and return the keys that explain what must be kept."""
    row = tx.connection.execute(select(messages).filter_by(id=message)).first()
    if row is None:
        return []
    tx.update(messages, message, state=State.ERASED)
    kept = {
        "delegate_messages.kept_petition": row.petition and has_words(tx.connection, row.petition),
        "delegate_messages.kept_question": row.question,
    }
    return [key for key, value in kept.items() if value]


def save_switches(tx: Change, new: queries.Switches) -> None:
    tx.update_or_insert(switches, {}, **new._asdict())


def without_sender(seal: Key, row: Row[Any], text: str) -> str:
    """Mask the voter in words that go to a permanent record."""
    sender = store.unseal(seal, row.content)
    return mask_personal_data(text, sender.name, sender.phone)


def _require(row: Row[Any], states: Collection[State]) -> None:
    if row.state not in states or row.erased_at:
        raise UserError("delegate_messages.moved_on")


def _finish(tx: Change, row: Row[Any], state: State, **values: object) -> None:
    tx.update(messages, row.id, state=state, **values)
    store.close(tx.connection, row.id, tx.now)


def _sealed(settings: Settings, text: str, **details: str) -> bytes:
    return store.key_of(settings).seal(json.encode(store.Content(text=text, details=details)))


def _add_step(
    tx: Change, message: int, kind: StepKind, name: str, words: bytes | None = None
) -> None:
    step = {"message": message, "kind": kind, "name": name, "words": words, "at": tx.now}
    tx.connection.execute(steps.insert().values(step))
