"""Erases what one reporter has sent, at their request."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import and_, select

from office.feedback import identity, store
from office.feedback.screening.erasure import FINISH
from office.feedback.screening.tables import moved_to_petitions
from office.feedback.tables import photos, reporters
from office.kit.citizen_words import Whose, erase_rows
from office.kit.files.tables import files
from office.kit.jobs import enqueue
from office.kit.jobs.args import FilesArgs
from office.letters.earlier_petitions import has_words
from office.letters.personal_data import erase_statement

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, RowMapping

    from office.kit.changes import Change


def erase_reporter(tx: Change, reporter_id: int) -> list[str]:
    """Erase a reporter's contact, words and photos. Return the keys that tell the outcome.

    The digest of their key stays, so that a phone that sends the report again does not restore it.
    """
    connection = tx.connection
    reporter = store.read(connection, reporter_id, reporters)
    case, kept = reporter["feedback"], erase_rows(connection, Whose.REPORTER, [reporter_id]).parts
    kept += identity.erase_contacts(connection, reporters.c.id == reporter_id)
    taken = connection.scalars(select(photos.c.id).where(own_photos(reporter))).all()
    erased = erase_rows(connection, Whose.PHOTO, taken)
    enqueue(connection, FINISH, FilesArgs(tuple(sorted(erased.references[files]))))
    kept += [*erased.parts, "feedback.kept_case"]
    petition = connection.scalar(select(moved_to_petitions.c.petition).filter_by(feedback=case))
    if petition and has_words(connection, petition):
        kept.append("petitions.kept_text")
    return [*kept, *erase_statement(tx, reporter_id)]


def own_photos(reporter: RowMapping) -> ColumnElement[bool]:
    """Return the condition for a reporter's photos.

    A photo names no reporter: it came with one, or later from the one who decides.
    """
    case = reporter["feedback"]
    theirs: ColumnElement[bool] = photos.c.at == reporter["at"]
    if reporter["decides"]:
        theirs |= photos.c.at.not_in(select(reporters.c.at).filter_by(feedback=case))
    return and_(photos.c.feedback == case, photos.c.answer.is_(None), theirs)
