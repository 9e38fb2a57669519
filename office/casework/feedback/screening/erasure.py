"""Erases a citizen's report (case) that holds a state secret, or that moves to the letters."""

from contextlib import suppress
from datetime import timedelta

from sqlalchemy import Connection, select

from hub.auth.audit import ActingUser
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.settings import Settings
from office.casework.feedback import dispatch, identity, notifications, store
from office.casework.feedback.rules import Channel, Reason, State, Step
from office.casework.feedback.screening.tables import moved
from office.casework.feedback.screening.to_petition import petition_of
from office.casework.feedback.store import PATH, WORK
from office.casework.feedback.tables import (
    TYPED,
    FeedbackCase,
    Reporter,
    answers,
    cases,
    looks,
    photos,
    reporters,
    steps,
)
from office.casework.letters import scans
from office.casework.letters import store as letters
from office.casework.letters.earlier_petitions import erase_secret_petition
from office.casework.letters.identity import Identities, Writer
from office.casework.letters.rules import PROTECTED, Source, first_eligibility
from office.casework.letters.sealing import OVERWRITE, letter_entered
from office.casework.letters.traces import replace_texts, sealed_note
from office.kit.changes import Change, change, history, revisions
from office.kit.citizen_words import Whose, erase_rows
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import FilesArgs
from office.kit.notices.withdrawal import delete_notices
from office.kit.redaction import redact_rows
from office.kit.registry import erase_subjects
from office.sessions.documents.pipeline.erasure import discard
from office.sessions.documents.pipeline.traces import overwrite_deleted
from office.text.privacy.detection import mask_flagged
from office.text.privacy.reporters import mask_personal_data, numbers_in


def _finish(job: Job[FilesArgs]) -> None:
    """Delete the erased photos' files, and overwrite what was deleted from the database."""
    discard(job.office, job.settings, job.args.files)
    overwrite_deleted(job.office)


FINISH = JobKind("screening.erasing", _finish, args=FilesArgs, attempts=30, quiet=True)


def erase_secret(tx: Change, case: FeedbackCase) -> None:
    """Erase and close a report that holds a state secret, and erase a petition made from it.

    The reports that were merged into it are other people's, and return to screening.
    """
    dispatch.release_merged(tx, case.id, to_screening=True)
    dispatch.detach(tx, store.get_case(tx.connection, case.id))
    _erase_words(tx, case.id)
    _close(tx, case.id, Reason.SECRET, "screening.told_secret")
    erase_subjects(tx, [f"case:{case.id}"])
    if petition := petition_of(tx.connection, case):
        erase_secret_petition(tx, petition)


def move_to_letters(
    tx: Change, settings: Settings, case: FeedbackCase, kind: str, neutral: str
) -> None:
    """Enter a report in the register of letters, and erase it here.

    What stays here is the same for a complaint and a denunciation, so no page can tell which it
    was.
    """
    identities = Identities(tx.connection, settings)
    writer = sender_of_report(tx.connection, case.id) or identities.seal(Writer(), protected=False)
    share_report(tx.connection, settings, case.id, writer)
    case_reporters = store.list_reporters(tx.connection, case.id)
    typed = _words_of(case_reporters[0]) if case_reporters else ""
    content = typed or _lines(case.title, case.text)
    words = mask_personal_data(_lines(content, case.place))
    summary = mask_flagged(words) or text(LANGUAGES[0], f"feedback.kind_{case.kind}")
    source = Source.COUNTER if case.channel == Channel.COUNTER else Source.ONLINE
    new = letters.NewLetter(
        writer=writer,
        kind=kind,
        summary=neutral if kind in PROTECTED else summary,
        received=case.received_on,
        source=source,
        eligibility=first_eligibility(source, identities.has_name(writer)),
    )
    letter = letters.receive(tx, settings, new)
    seal_report(tx, settings, case.id, letter)
    letter_entered(tx, settings, letter)


def sender_of_report(connection: Connection, case_id: int) -> int | None:
    return next((reporter.sender for reporter in store.list_reporters(connection, case_id)), None)


def share_report(connection: Connection, settings: Settings, case_id: int, writer: int) -> None:
    """Move the first reporter's contact to a writer.

    A name or telephone numbers found in the reporter's text also complete that writer.
    """
    for first in store.list_reporters(connection, case_id)[:1]:
        identity.share_contact(connection, settings, first, writer)
        words = _words_of(first)
        identities = Identities(connection, settings)
        identities.complete_from_words(writer, words)
        identities.complete(writer, Writer(representatives=_lines(*numbers_in(words))))


def seal_report(tx: Change, settings: Settings, case_id: int, letter: int) -> None:
    """Move a report's words, contacts and photos to a letter."""
    connection = tx.connection
    case = store.get_case(connection, case_id)
    done = connection.scalar(select(moved.c.id).filter_by(feedback=case_id))
    if done or case.reason == Reason.SECRET:
        return
    identities = Identities(connection, settings)
    writer = letters.get_letter(connection, letter).writer
    for reporter in store.list_reporters(connection, case_id):
        sender = reporter.sender
        if reporter.contact:
            sender = identities.seal(Writer(), protected=True)
            identity.share_contact(connection, settings, reporter, sender)
        other = None if sender == writer else sender
        words = _words_of(reporter)
        if other or words:
            identities.keep_statement(letter, reporter.id, other, words)
    edited = _lines(case.title, case.text, case.village, case.place)
    identities.keep_originals(writer, [edited, *_take_reasons(tx, case_id)])
    taken = select(photos.c.file).filter_by(feedback=case_id).order_by(photos.c.id)
    for number, digest in enumerate(connection.scalars(taken).all(), 1):
        scans.take_over(tx, settings, letter, digest, f"{number}.jpg")
    _erase_words(tx, case_id)
    if not case.same_as:
        _close(tx, case_id, Reason.OUT_OF_SCOPE, "screening.told_letter")
    tx.insert(moved, feedback=case_id, letter=letter)


def _take_reasons(tx: Change, case_id: int) -> set[str]:
    """Take the reasons out of the log of looks at a report's contacts, and return them."""
    ids = tx.connection.scalars(select(looks.c.id).filter_by(feedback=case_id)).all()
    return {
        reason for id in ids for reason in replace_texts(tx, looks, id, ["reason"], sealed_note())
    }


def _seal_left_reasons(job: Job) -> None:
    """Seal the reasons that are still readable for reports that have moved to the letters."""
    readable = select(looks.c.feedback).where(looks.c.reason != sealed_note())
    with job.office.connect() as connection:
        left = connection.execute(select(moved).where(moved.c.feedback.in_(readable))).all()
    for move in left:
        # A writer whose key is missing waits for it, and must not hold up the others.
        with suppress(UserError), change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            writer = letters.get_letter(tx.connection, move.letter).writer
            reasons = _take_reasons(tx, move.feedback)
            Identities(tx.connection, job.settings).keep_originals(writer, reasons)
            enqueue(tx.connection, OVERWRITE)


SEAL_REASONS = JobKind("screening.seal_reasons", _seal_left_reasons, every=timedelta(hours=1))


def _words_of(reporter: Reporter) -> str:
    """Return everything that a reporter has typed, as one text."""
    return _lines(*(getattr(reporter, part) for part in TYPED))


def _lines(*lines: str) -> str:
    return "\n".join(filter(None, lines))


def _erase_words(tx: Change, case_id: int) -> None:
    """Erase a case's texts, contacts, photos and notices.

    The reporter's key stays, so that a phone that sends the report again does not bring it back.
    """
    _redact_history(tx, case_id)
    identity.erase_contacts(tx.connection, reporters.c.feedback == case_id)
    erase_rows(tx.connection, Whose.REPORTER, select(reporters.c.id).filter_by(feedback=case_id))
    taken = photos.delete().filter_by(feedback=case_id).returning(photos.c.file, photos.c.covered)
    files = {digest for row in tx.connection.execute(taken) for digest in row if digest}
    for register in (PATH, WORK):
        delete_notices(tx.connection, f"{register}/{case_id}")
    enqueue(tx.connection, FINISH, FilesArgs(tuple(sorted(files))))


def _close(tx: Change, case_id: int, reason: Reason, message: str) -> None:
    """Reject a case and remove its lead. The reporter reads `message` in their own language."""
    language = tx.connection.scalar(select(reporters.c.language).filter_by(feedback=case_id))
    remark = text(language if language in LANGUAGES else LANGUAGES[0], message)
    notifications.tell_to_stop(tx, store.get_case(tx.connection, case_id))
    store.take_step(
        tx,
        case_id,
        Step.REJECTED,
        remark,
        state=State.REJECTED,
        reason=reason,
        remark=remark,
        public=False,
        body="",
        unit=None,
        person="",
        urgent=False,
        stopped_on=None,
        asked_due=None,
    )


def _redact_history(tx: Change, case_id: int) -> None:
    """Blank a case's texts and position, and the texts of its steps and answers, also in the log.

    Steps that were undone are found through the changes that touched the case.
    """
    change_ids = {revision.change for revision in history(tx.connection, cases, case_id)}
    past = [revision for change in change_ids for revision in revisions(tx.connection, change)]
    step_ids = {
        revision.id
        for revision in past
        if revision.table == steps.name and revision.after and revision.after["feedback"] == case_id
    }
    answer_ids = tx.connection.scalars(select(answers.c.id).filter_by(feedback=case_id)).all()
    redact_rows(tx, steps.c.id, step_ids, text="")
    redact_rows(tx, answers.c.id, answer_ids, text="", team="")
    redact_rows(
        tx, cases.c.id, [case_id], title="", text="", remark="", village="", lat=None, lon=None
    )
