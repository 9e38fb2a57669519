"""Erases a sender in every register that their matter has reached, whichever code they bring."""

from sqlalchemy import select

from hub.settings import Settings
from office.casework.feedback import store as cases
from office.casework.feedback.personal_data import erase_reporter
from office.casework.feedback.tables import reporters
from office.casework.letters.earlier_petitions import has_words
from office.casework.letters.personal_data import erase_files, erase_unfiled
from office.casework.letters.tables import letters
from office.kit.changes import Change, history
from office.public.citizen_inbox import evidence, operations, queries
from office.public.citizen_inbox.origins import Origins
from office.public.citizen_inbox.rules import State
from office.public.citizen_inbox.tables import items
from office.public.citizen_inbox.trail import Trail, follow, follow_case
from office.public.delegate_messages import operations as messages
from office.public.submissions import data_requests, targets
from office.public.submissions.retention import erase_content
from office.public.submissions.tables import erasure_requests
from office.public.voter_questions import operations as voter_questions
from office.public.voter_questions.tables import questions


def erase_submission(tx: Change, settings: Settings, submission: int) -> list[str]:
    """Erase a submission's sender in every register that it reached.

    Return the catalogue keys that say what was erased and what must stay.
    """
    kept = _erase_earlier_tracks(tx, settings, submission)
    item = queries.find(tx.connection, submission)
    if item is None:
        return kept
    if item.state == State.WAITING:
        operations.update(tx, item, state=State.WITHDRAWN, handled_at=tx.now)
    if item.feedback:
        own = select(reporters.c.id).filter_by(feedback=item.feedback, decides=True)
        kept += erase_reporter(tx, tx.connection.scalars(own).one())
    already_told = "delegate_messages.kept_petition" in kept
    if item.petition and not already_told and has_words(tx.connection, item.petition):
        kept.append("petitions.kept_text")
    trail = follow(tx.connection, item)
    for letter in trail.letters:
        if letter.id in trail.shared_letters:
            erase_files(tx, settings, letter, evidence.file_prefix(submission))
    return [*kept, *_erase_letters(tx, settings, trail)]


def reporter_erased(tx: Change, settings: Settings, reporter: int) -> list[str]:
    """Erase the submission that a report came from, and the letters that it became."""
    stored = cases.get_reporter(tx.connection, reporter)
    if not stored.decides:
        return []
    submission = tx.connection.scalar(select(items.c.id).filter_by(feedback=stored.feedback))
    if submission is None:
        return _erase_letters(tx, settings, follow_case(tx.connection, stored.feedback))
    kept = erase_submission(tx, settings, submission)
    return [*kept, *erase_content(tx.connection, [submission], tx.now)]


def erase_again(tx: Change, settings: Settings, letter: int, own: Origins) -> None:
    """Finish an erasure that an earlier release did not carry as far as this letter.

    It erases the letter only if a request to erase one of its origins (`own`) was granted after the
    letter was entered.
    """
    connection = tx.connection
    first = select(reporters.c.id).where(reporters.c.decides, reporters.c.feedback.in_(own.cases))
    names = [targets.name_of(targets.SUBMISSION, id) for id in own.submissions]
    names += [targets.name_of(targets.REPORTER, id) for id in connection.scalars(first)]
    granted = select(erasure_requests.c.id).filter_by(state=data_requests.State.ERASED)
    for request in connection.scalars(granted.where(erasure_requests.c.subject.in_(names))).all():
        entered = history(connection, letters, letter)[0].change
        past = history(connection, erasure_requests, request)  # its outcome may have been mended
        if (
            next(
                revision.change
                for revision in past
                if revision.after and revision.after["decided_on"]
            )
            > entered
        ):
            erase_unfiled(tx, settings, letter)
            return


def _erase_letters(tx: Change, settings: Settings, trail: Trail) -> list[str]:
    """Erase a trail's own letters as far as the law allows, and return the keys of the outcome."""
    kept = [erase_unfiled(tx, settings, letter.id) for letter in trail.own_letters]
    kept += ["letters.erased_writer"] if "letters.kept_entry" in kept else []
    return [*kept, "letters.kept_shared"] if trail.shared_letters else kept


def _erase_earlier_tracks(tx: Change, settings: Settings, submission: int) -> list[str]:
    """Erase a submission as the delegate's message or the question that it may have been before."""
    kept = list(messages.erase(tx, settings, submission))
    if tx.connection.scalar(select(questions.c.id).filter_by(id=submission)):
        kept += voter_questions.erase(tx, settings, submission)
    return kept
