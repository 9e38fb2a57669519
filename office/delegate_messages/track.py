"""What the voter who holds a message's code learns of it."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Stage
from office.delegate_messages import operations, queries, rules
from office.delegate_messages.rules import OWED, State, StepKind
from office.kit.shortcuts import or_404
from office.kit.tables.cells import format_value
from office.publishing.sessions import public
from office.submissions import store
from office.submissions.petition_status import PetitionStatus, combine
from office.submissions.tracks import Status, Step, Track

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from hub.settings import Settings


def status(
    connection: Connection, settings: Settings, submission: Row[Any], language: str, now: int
) -> Status:
    row = or_404(queries.find(connection, submission.id))
    if petition := _petition(connection, row, language, now):
        return replace(petition, steps=history(connection, settings, row, language, now), note="")
    return Status(
        text(language, f"delegate_messages.headline_{row.state}", name=row.name),
        history(connection, settings, row, language, now),
        _note(connection, row, language, now),
    )


def history(
    connection: Connection, settings: Settings, row: Row[Any], language: str, now: int
) -> list[Step]:
    """Return a message's steps. The draft of a question is the delegate's own, and is left out."""
    seal, result = store.key_of(settings), []
    petition = _petition(connection, row, language, now)
    for entry in queries.steps_of(connection, row.id):
        title = text(language, f"delegate_messages.step_{entry.kind}", name=entry.name)
        step = Step(localtime(entry.at).date(), title, cleared=True)
        if entry.kind == StepKind.PETITION and petition:
            step = replace(step, text=f"{petition.headline}.\n{petition.note}".strip())
        elif entry.kind == StepKind.QUESTION:
            step = _with_question(connection, step, row, language, now)
        elif entry.kind != StepKind.PLANNED and not row.erased_at:
            step = replace(step, text=store.unseal(seal, entry.words).text)
        result.append(step)
    return sorted([*result, *petition.steps], key=lambda step: step.day) if petition else result


def _note(connection: Connection, row: Row[Any], language: str, now: int) -> str:
    if row.state not in rules.OPEN:
        return ""
    key = row.state
    if row.state in OWED and queries.departed(connection, now, {row.delegate}):
        key = "departed"
    elif row.state == State.WAITING and row.due < localtime(now).date():
        key = "overdue"
    return text(language, f"delegate_messages.note_{key}", day=format_value(row.due))


def _petition(connection: Connection, row: Row[Any], language: str, now: int) -> Status | None:
    parts = PetitionStatus(connection, language, now).parts(row.petition) if row.petition else []
    return combine(parts, language) if parts else None


def _with_question(
    connection: Connection, step: Step, row: Row[Any], language: str, now: int
) -> Step:
    """Tell only what the session has published: it may have dealt with the question in private."""
    t = partial(text, language)
    session = public.session(connection, row.session, now)
    asked = [entry for entry in session.questions if entry.id == row.question] if session else []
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
    erase=operations.erase,
    kept_days=365,  # a petition or a question takes until the next session or longer
)
