"""Erases what one reporter has sent, at their request."""

from sqlalchemy import ColumnElement, and_, select

from office.casework.feedback import identity, store
from office.casework.feedback.screening.erasure import FINISH
from office.casework.feedback.screening.tables import moved_to_petitions
from office.casework.feedback.tables import Reporter, photos, reporters
from office.casework.letters.earlier_petitions import has_words
from office.casework.letters.personal_data import erase_statement
from office.kit.changes import Change
from office.kit.citizen_words import Whose, erase_rows
from office.kit.files.tables import files
from office.kit.jobs import enqueue
from office.kit.jobs.args import FilesArgs


def erase_reporter(tx: Change, reporter_id: int) -> list[str]:
    """Erase a reporter's contact, words and photos.

    Return the catalogue keys that say what was erased and what stays. The digest of their phone's
    secret key stays, so that a phone that sends the report again does not restore it.
    """
    connection = tx.connection
    reporter = store.get_reporter(connection, reporter_id)
    case_id = reporter.feedback
    outcome = erase_rows(connection, Whose.REPORTER, [reporter_id]).parts
    outcome += identity.erase_contacts(connection, reporters.c.id == reporter_id)
    photo_ids = connection.scalars(select(photos.c.id).where(own_photos(reporter))).all()
    erased = erase_rows(connection, Whose.PHOTO, photo_ids)
    enqueue(connection, FINISH, FilesArgs(tuple(sorted(erased.references[files]))))
    outcome += [*erased.parts, "feedback.kept_case"]
    petition = connection.scalar(select(moved_to_petitions.c.petition).filter_by(feedback=case_id))
    if petition and has_words(connection, petition):
        outcome.append("petitions.kept_text")
    return [*outcome, *erase_statement(tx, reporter_id)]


def own_photos(reporter: Reporter) -> ColumnElement[bool]:
    """Return the SQL condition for a reporter's photos.

    A photo does not name its reporter. It belongs to the one who reported at the same moment; any
    other was added later by the first reporter.
    """
    case_id = reporter.feedback
    theirs: ColumnElement[bool] = photos.c.at == reporter.at
    if reporter.decides:
        theirs |= photos.c.at.not_in(select(reporters.c.at).filter_by(feedback=case_id))
    return and_(photos.c.feedback == case_id, photos.c.answer.is_(None), theirs)
