"""Delivers a message, and records what the delegate or the Office does with it."""

from collections.abc import Collection
from datetime import timedelta

from msgspec import json

from hub.auth.keys import Key
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.casework.letters.earlier_petitions import has_words
from office.casework.petitions import store as petitions
from office.casework.petitions.directory import Directory
from office.casework.petitions.rules import Source
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.jobs import enqueue
from office.public.delegate_messages import queries
from office.public.delegate_messages.jobs import NOTIFY
from office.public.delegate_messages.rules import (
    CAN_BE_TAKEN_UP,
    OWED,
    TRACK,
    WITH_DELEGATE,
    State,
    StepKind,
)
from office.public.delegate_messages.tables import (
    ReceivedMessage,
    messages,
    reminders,
    steps,
    switches,
)
from office.public.submissions import store
from office.public.submissions.mail import tell_sender
from office.public.submissions.tables import submissions
from office.text.privacy.reporters import mask_personal_data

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
    """Assign a submission to a delegate, and start the time that they have to answer."""
    connection = tx.connection
    days = timedelta(days=queries.read_switches(connection).answer_days)
    due = localtime(tx.now).date() + days
    values = {"delegate": delegate_key, "name": name, "state": State.WAITING, "due": due}
    earlier = queries.find_on_any_track(connection, submission)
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


def answer(tx: Change, settings: Settings, message: ReceivedMessage, text: str) -> None:
    """Send the delegate's answer to the voter. A message that was taken up keeps its state."""
    _require_state(message, WITH_DELEGATE)
    _add_step(tx, message.id, StepKind.ANSWERED, message.name, _seal_text(settings, text))
    if message.state == State.WAITING:
        _finish(tx, message, State.ANSWERED)
    tell_sender(tx.connection, settings, message.id, tx.now)


def answer_for_office(tx: Change, settings: Settings, message: ReceivedMessage, text: str) -> None:
    """Send the Office's answer in place of the delegate's, and close the message."""
    _require_state(message, OWED)
    _add_step(tx, message.id, StepKind.OFFICE_ANSWERED, message.name, _seal_text(settings, text))
    _finish(tx, message, State.CLOSED)
    tell_sender(tx.connection, settings, message.id, tx.now)


def protect(tx: Change, message: ReceivedMessage) -> None:
    """Take what may be a denunciation away from the delegate, and keep it until a clerk decides."""
    _require_state(message, CAN_BE_PROTECTED)
    tx.update(messages, message.id, state=State.PROTECTED)
    store.set_track(tx.connection, message.id, TRACK)  # an answered one is open again
    _add_step(tx, message.id, StepKind.PROTECTED, message.name)


def take_up_as_petition(
    tx: Change, settings: Settings, message: ReceivedMessage, text: str, place: str
) -> None:
    """Enter a message in the register of petitions, with its sender masked."""
    _require_state(message, CAN_BE_TAKEN_UP)
    seal, today = store.key_of(settings), localtime(tx.now).date()
    petition = petitions.add(
        tx,
        text=without_sender(seal, message, text),
        received=today,
        source=Source.ONLINE,
        **Directory(tx.connection).place(without_sender(seal, message, place), today),
    )
    _add_step(tx, message.id, StepKind.PETITION, message.name)
    _finish(tx, message, State.PETITION, petition=petition)
    store.reopen(tx.connection, message.id)  # until the petition is answered
    tell_sender(tx.connection, settings, message.id, tx.now)


def plan_question(
    tx: Change, settings: Settings, message: ReceivedMessage, topic: str, text: str
) -> None:
    """Keep the wording of a question until a session can receive it."""
    _require_state(message, CAN_BE_TAKEN_UP)
    words = _seal_text(settings, text, topic=topic)
    if message.state == State.PLANNED:
        planned = steps.update().filter_by(message=message.id, kind=StepKind.PLANNED)
        tx.connection.execute(planned.values(words=words))
        return
    tx.update(messages, message.id, state=State.PLANNED)
    store.set_track(tx.connection, message.id, TRACK)
    _add_step(tx, message.id, StepKind.PLANNED, message.name, words)
    tell_sender(tx.connection, settings, message.id, tx.now)


def record_question(tx: Change, message: ReceivedMessage, session: int, question: str) -> None:
    """Note the question form that a session has received."""
    _require_state(message, CAN_BE_TAKEN_UP)
    _add_step(tx, message.id, StepKind.QUESTION, message.name)
    _finish(tx, message, State.QUESTION, session=session, question=question)


def plan_again(tx: Change, session: int) -> None:
    """Give back to their delegates the questions of a session that is deleted."""
    handed_in = messages.c.state == State.QUESTION, messages.c.session == session
    intact = queries.MESSAGES.where(*handed_in).where(submissions.c.erased_at.is_(None))
    for message in fetch_all(tx.connection, ReceivedMessage, intact):
        tx.update(messages, message.id, state=State.PLANNED, session=None, question="")
        tx.connection.execute(steps.delete().filter_by(message=message.id, kind=StepKind.QUESTION))
        store.set_track(tx.connection, message.id, TRACK)


def erase(tx: Change, settings: Settings, message_id: int) -> list[str]:
    """Mark a message as erased, and return the keys that explain what must be kept."""
    message = queries.find_on_any_track(tx.connection, message_id)
    if message is None:
        return []
    tx.update(messages, message_id, state=State.ERASED)
    kept = {
        "delegate_messages.kept_petition": message.petition
        and has_words(tx.connection, message.petition),
        "delegate_messages.kept_question": message.question,
    }
    return [key for key, value in kept.items() if value]


def save_switches(tx: Change, new: queries.Switches) -> None:
    tx.update_or_insert(switches, {}, **new._asdict())


def without_sender(seal: Key, message: ReceivedMessage, text: str) -> str:
    """Mask the voter in words that go to a permanent record."""
    sender = store.unseal(seal, message.content)
    return mask_personal_data(text, sender.name, sender.phone)


def _require_state(message: ReceivedMessage, states: Collection[State]) -> None:
    """Raise UserError unless a message is in one of these states and not erased."""
    if message.state not in states or message.erased_at:
        raise UserError("delegate_messages.moved_on")


def _finish(tx: Change, message: ReceivedMessage, state: State, **values: object) -> None:
    """Set a message's final state, and start its submission's retention period."""
    tx.update(messages, message.id, state=state, **values)
    store.close(tx.connection, message.id, tx.now)


def _seal_text(settings: Settings, text: str, **details: str) -> bytes:
    return store.key_of(settings).seal(json.encode(store.Content(text=text, details=details)))


def _add_step(
    tx: Change, message: int, kind: StepKind, name: str, words: bytes | None = None
) -> None:
    step = {"message": message, "kind": kind, "name": name, "words": words, "at": tx.now}
    tx.connection.execute(steps.insert().values(step))
