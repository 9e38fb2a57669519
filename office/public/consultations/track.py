"""What a commenter reads under their code, and the erasure of their comment."""

from collections.abc import Iterator
from datetime import date
from functools import partial

from sqlalchemy import Connection

from hub.catalogue import text
from hub.clock import localtime
from hub.settings import Settings
from office.kit.changes import Change
from office.kit.citizen_words import Whose, erase_rows
from office.public.consultations import queries
from office.public.consultations.access import PATH
from office.public.consultations.comments import drop_unused_answers
from office.public.consultations.outcomes import Outcomes, describe_fate
from office.public.consultations.queries import SHOWN, CommentWithAnswer, Consultation
from office.public.consultations.rules import State
from office.public.consultations.senders import Senders
from office.public.consultations.summary import is_published, summarise
from office.public.consultations.tables import answers, comments
from office.public.submissions.tables import Submission
from office.public.submissions.tracks import Status, Step, Track


def _status(
    connection: Connection, settings: Settings, submission: Submission, language: str, now: int
) -> Status:
    t = partial(text, language)
    comment = queries.find_comment_by_submission(connection, submission.id)
    consultation = queries.get(connection, comment.consultation, SHOWN) if comment else None
    if comment is None or consultation is None:
        received = Step(_day(submission.at), t("consultations.step_received"))
        return Status(t("consultations.status_taken_off"), [received])
    steps = [
        *_comment_steps(connection, consultation, comment, language),
        *_council_steps(connection, consultation, comment.part, language, now),
    ]
    state = "answered" if comment.answer else comment.state
    waits = state in (State.WAITING, State.APPROVED)
    note = t(f"consultations.next_{state}") if waits else ""
    part = queries.by_key(queries.parts_of(connection, consultation.id))[comment.part]
    subject = f"{queries.name_of(language, part)} · {consultation.title}"
    return Status(t(f"consultations.status_{state}"), steps, note, subject, subject_cleared=True)


def _comment_steps(
    connection: Connection, consultation: Consultation, comment: CommentWithAnswer, language: str
) -> Iterator[Step]:
    t = partial(text, language)
    part = queries.by_key(queries.parts_of(connection, consultation.id))[comment.part]
    about = f"{consultation.title} · {queries.name_of(language, part)}"
    page = f"{consultation.path}/{comment.part}"
    cleared = partial(Step, cleared=True)
    label = t("consultations.read")
    yield cleared(_day(comment.at), t("consultations.step_received"), about, page, label)
    if comment.state == State.REJECTED:
        assert comment.moderated_at is not None  # set with the state
        yield Step(_day(comment.moderated_at), t("consultations.step_rejected"), comment.reason)
    if comment.state == State.APPROVED:
        assert comment.moderated_at is not None  # set with the state
        shown = t("consultations.step_edited" if comment.edited else "consultations.step_approved")
        yield cleared(_day(comment.moderated_at), shown, comment.text)
    if comment.answer:
        assert comment.answered_at is not None  # both are joined from the answer
        assert comment.answer_text is not None
        verdict = t(f"consultations.verdict_{comment.verdict}")
        yield Step(
            _day(comment.answered_at), f"{consultation.drafter}: {verdict}", comment.answer_text
        )


def _council_steps(
    connection: Connection, consultation: Consultation, part: str, language: str, now: int
) -> Iterator[Step]:
    """Yield the published summary, and what the council did with the draft and this part."""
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
    """Erase a comment on request. Return the catalogue keys that say what went and what stays.

    A published summary is an official paper, and stays until the clerk replaces it.
    """
    comment = queries.find_comment_by_submission(tx.connection, submission)
    if comment is None:
        return []
    kept = _retention_notes(tx.connection, settings, comment)
    _mask_name(tx.connection, settings, comment)
    erased = erase_rows(tx.connection, Whose.COMMENTER, [submission])
    update = comments.update().filter_by(id=comment.id)
    tx.connection.execute(update.values(state=State.ERASED, moderated_at=tx.now))
    drop_unused_answers(tx.connection, comment.consultation)
    return [*erased.parts, *kept]


def _retention_notes(
    connection: Connection, settings: Settings, comment: CommentWithAnswer
) -> list[str]:
    """Return the catalogue key that says that a published summary keeps the comment, if it does.

    Only a summary that reads as it would now is known to have its names masked.
    """
    consultation = queries.get(connection, comment.consultation)
    if not (consultation and consultation.summary_at and comment.moderated_at):
        return []
    masked = is_published(connection, summarise(connection, settings, consultation))
    return ["consultations.kept_in_summary" if masked else "consultations.kept_in_old_summary"]


def _mask_name(connection: Connection, settings: Settings, erased: CommentWithAnswer) -> None:
    """Mask an erased comment's sender in the other comments and in the answers.

    Those stay, and the name is not known afterwards.
    """
    sender = Senders(connection, settings, [erased])
    for comment in queries.comments_on(connection, erased.consultation, comments.c.id != erased.id):
        if (masked := sender.mask_comment(comment)) != comment.text:
            update = comments.update().filter_by(id=comment.id)
            connection.execute(update.values(text=masked, edited=True))
        if comment.answer and (masked := sender.mask_answer(comment)) != comment.answer_text:
            connection.execute(answers.update().filter_by(id=comment.answer).values(text=masked))


NAME = "comment"
TRACK = Track(
    name=NAME, words=f"consultations.track_{NAME}", status=_status, erase=_erase, page=PATH
)
