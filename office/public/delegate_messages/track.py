"""Writes the status that the voter who holds a message's code reads."""

from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.settings import Settings
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import format_value
from office.public.delegate_messages import operations, queries, rules
from office.public.delegate_messages.rules import OWED, State, StepKind
from office.public.delegate_messages.tables import ReceivedMessage
from office.public.publishing.sessions import public
from office.public.submissions import store
from office.public.submissions.petition_status import PetitionStatus, combine
from office.public.submissions.tables import Submission
from office.public.submissions.tracks import Status, Step, Track


def status(
    connection: Connection, settings: Settings, submission: Submission, language: str, now: int
) -> Status:
    """Return a message's status. For one that became a petition, it is that petition's."""
    message = or_404(queries.find(connection, submission.id))
    if petition := _petition(connection, message, language, now):
        return replace(
            petition, steps=history(connection, settings, message, language, now), note=""
        )
    return Status(
        text(language, f"delegate_messages.headline_{message.state}", name=message.name),
        history(connection, settings, message, language, now),
        _note(connection, message, language, now),
    )


def history(
    connection: Connection, settings: Settings, message: ReceivedMessage, language: str, now: int
) -> list[Step]:
    """Return a message's steps. The draft of a question is the delegate's own, and is left out."""
    seal, result = store.key_of(settings), []
    petition = _petition(connection, message, language, now)
    for entry in queries.steps_of(connection, message.id):
        title = text(language, f"delegate_messages.step_{entry.kind}", name=entry.name)
        step = Step(localtime(entry.at).date(), title, cleared=True)
        if entry.kind == StepKind.PETITION and petition:
            step = replace(step, text=f"{petition.headline}.\n{petition.note}".strip())
        elif entry.kind == StepKind.QUESTION:
            step = _with_question(connection, step, message, language, now)
        elif entry.kind != StepKind.PLANNED and not message.erased_at:
            step = replace(step, text=store.unseal(seal, entry.words).text)
        result.append(step)
    return sorted([*result, *petition.steps], key=lambda step: step.day) if petition else result


def _note(connection: Connection, message: ReceivedMessage, language: str, now: int) -> str:
    """Return the note on an open message: when it is due, or why it has no answer yet."""
    if message.state not in rules.OPEN:
        return ""
    key = message.state
    if message.state in OWED and queries.departed(connection, now, {message.delegate}):
        key = "departed"
    elif message.state == State.WAITING and message.due < localtime(now).date():
        key = "overdue"
    return text(language, f"delegate_messages.note_{key}", day=format_value(message.due))


def _petition(
    connection: Connection, message: ReceivedMessage, language: str, now: int
) -> Status | None:
    """Return the status of the petition that a message became, if any."""
    parts = (
        PetitionStatus(connection, language, now).parts(message.petition)
        if message.petition
        else []
    )
    return combine(parts, language) if parts else None


def _with_question(
    connection: Connection, step: Step, message: ReceivedMessage, language: str, now: int
) -> Step:
    """Return a step with what became of its question in the session.

    Only what the session has published is used: it may have dealt with the question in private.
    """
    t = partial(text, language)
    number = message.session
    session = None if number is None else public.session(connection, number, now)
    questions = session.questions if session else ()
    asked = [question for question in questions if question.id == message.question]
    if session and asked:
        words = t("delegate_messages.question_put", session=session.cited_name)
        label = t("delegate_messages.see_question")
        return replace(step, text=words, path=asked[0].path, label=label)
    if session and session.stage is Stage.CLOSED:
        return replace(
            step, text=t("delegate_messages.question_not_put", session=session.cited_name)
        )
    return replace(step, text=t("delegate_messages.question_pending"))


TRACK = Track(
    name=rules.TRACK,
    words="delegate_messages.track",
    status=status,
    page=rules.PATH + "/{}",
    erase=operations.erase,
    kept_days=365,  # a petition or a question takes until the next session or longer
)
