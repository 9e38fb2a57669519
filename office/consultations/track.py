"""What a commenter reads under their code, and the erasure of their comment."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.clock import localtime
from office.consultations import queries
from office.consultations.comments import drop_unused_answers
from office.consultations.outcomes import Outcomes, describe_fate
from office.consultations.queries import COMMENTS, SHOWN
from office.consultations.rules import State
from office.consultations.senders import Senders
from office.consultations.summary import is_published, summarise
from office.consultations.tables import answers, comments
from office.kit.citizen_words import Whose, erase_rows
from office.submissions.tracks import Status, Step, Track

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import Connection, Row

    from hub.settings import Settings
    from office.consultations.queries import Consultation
    from office.kit.changes import Change


def _status(
    connection: Connection, settings: Settings, submission: Row[Any], language: str, now: int
) -> Status:
    t = partial(text, language)
    row = connection.execute(COMMENTS.where(comments.c.submission == submission.id)).first()
    consultation = queries.get(connection, row.consultation, SHOWN) if row else None
    if row is None or consultation is None:
        received = Step(_day(submission.at), t("consultations.step_received"))
        return Status(t("consultations.status_taken_off"), [received])
    steps = [
        *_own_steps(connection, consultation, row, language),
        *_council_steps(connection, consultation, row.part, language, now),
    ]
    state = "answered" if row.answer else row.state
    waits = state in (State.WAITING, State.APPROVED)
    note = t(f"consultations.next_{state}") if waits else ""
    part = queries.by_key(queries.parts_of(connection, consultation.id))[row.part]
    subject = f"{queries.name_of(language, part)} · {consultation.title}"
    return Status(t(f"consultations.status_{state}"), steps, note, subject, subject_cleared=True)


def _own_steps(
    connection: Connection, consultation: Consultation, row: Row[Any], language: str
) -> Iterator[Step]:
    t = partial(text, language)
    part = queries.by_key(queries.parts_of(connection, consultation.id))[row.part]
    about = f"{consultation.title} · {queries.name_of(language, part)}"
    page = f"{consultation.path}/{row.part}"
    cleared = partial(Step, cleared=True)
    label = t("consultations.read")
    yield cleared(_day(row.at), t("consultations.step_received"), about, page, label)
    if row.state == State.REJECTED:
        yield Step(_day(row.moderated_at), t("consultations.step_rejected"), row.reason)
    if row.state == State.APPROVED:
        shown = t("consultations.step_edited" if row.edited else "consultations.step_approved")
        yield cleared(_day(row.moderated_at), shown, row.text)
    if row.answer:
        verdict = t(f"consultations.verdict_{row.verdict}")
        yield Step(_day(row.answered_at), f"{consultation.drafter}: {verdict}", row.answer_text)


def _council_steps(
    connection: Connection, consultation: Consultation, part: str, language: str, now: int
) -> Iterator[Step]:
    t = partial(text, language)
    if consultation.summary_at and queries.summary_of(connection, consultation):
        yield Step(
            _day(consultation.summary_at),
            t("consultations.event_summary"),
            path=f"{consultation.path}/summary.pdf",
            label=t("consultations.summary"),
        )
    if outcome := Outcomes(connection, now).of(consultation):
        fate = outcome.fates(queries.parts_of(connection, consultation.id)).get(part)
        yield Step(
            outcome.resolution.day if outcome.resolution else _day(outcome.at),
            outcome.describe(language),
            describe_fate(language, fate) if fate else "",
            f"{consultation.path}/{part}" if fate else outcome.path,
            t("consultations.see_outcome"),
            cleared=True,
        )


def _day(moment: int) -> date:
    return localtime(moment).date()


def _erase(tx: Change, settings: Settings, submission: int) -> list[str]:
    """A published summary is an official paper, and stays until the clerk replaces it."""
    row = tx.connection.execute(COMMENTS.where(comments.c.submission == submission)).first()
    if row is None:
        return []
    kept = _kept(tx.connection, settings, row)
    _mask_name(tx.connection, settings, row)
    erased = erase_rows(tx.connection, Whose.COMMENTER, [submission])
    own = comments.update().filter_by(id=row.id)
    tx.connection.execute(own.values(state=State.ERASED, moderated_at=tx.now))
    drop_unused_answers(tx.connection, row.consultation)
    return [*erased.parts, *kept]


def _kept(connection: Connection, settings: Settings, row: Row[Any]) -> list[str]:
    """Only a summary that reads as it would now is known to have its names masked."""
    consultation = queries.get(connection, row.consultation)
    if not (consultation and consultation.summary_at and row.moderated_at):
        return []
    masked = is_published(connection, summarise(connection, settings, consultation))
    return ["consultations.kept_in_summary" if masked else "consultations.kept_in_old_summary"]


def _mask_name(connection: Connection, settings: Settings, erased: Row[Any]) -> None:
    """Shared answers and others' comments stay, and the name is not known afterwards."""
    sender = Senders(connection, settings, [erased])
    for row in queries.comments_on(connection, erased.consultation, comments.c.id != erased.id):
        if (masked := sender.comment(row)) != row.text:
            own = comments.update().filter_by(id=row.id)
            connection.execute(own.values(text=masked, edited=True))
        if row.answer and (masked := sender.answer(row)) != row.answer_text:
            connection.execute(answers.update().filter_by(id=row.answer).values(text=masked))


NAME = "comment"
TRACK = Track(name=NAME, words=f"consultations.track_{NAME}", status=_status, erase=_erase)
