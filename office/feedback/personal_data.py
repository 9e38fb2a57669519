"""Erases what one reporter has sent, at their request."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import and_, select

from office.feedback import identity, store
from office.feedback.messages.tables import mails, texts, zalo_news
from office.feedback.screening.erasure import FINISH
from office.feedback.screening.tables import moved_to_petitions
from office.feedback.tables import TYPED, photos, reporters
from office.kit.jobs import enqueue
from office.kit.jobs.args import FilesArgs
from office.kit.zalo.consent import stop
from office.letters.earlier_petitions import has_words
from office.letters.personal_data import erase_statement

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, RowMapping

    from office.kit.changes import Change


def erase_reporter(tx: Change, reporter_id: int) -> list[str]:
    """Erase a reporter's contact, words and photos. Return the keys that explain what is kept.

    The digest of their key stays, so that a phone that sends the report again does not restore it.
    """
    connection = tx.connection
    reporter = store.read(connection, reporter_id, reporters)
    connection.execute(
        reporters.update().filter_by(id=reporter_id).values(dict.fromkeys(TYPED, ""))
    )
    identity.erase_contacts(connection, reporters.c.id == reporter_id)
    stop(connection, [identity.zalo_recipient(reporter_id)])
    for table in (mails, texts, zalo_news):
        connection.execute(table.delete().filter_by(link=reporter_id))
    _erase_photos(tx, reporter)

    case, kept = reporter["feedback"], ["feedback.kept_case"]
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


def _erase_photos(tx: Change, reporter: RowMapping) -> None:
    taken = photos.delete().where(own_photos(reporter))
    rows = tx.connection.execute(taken.returning(photos.c.file, photos.c.covered))
    files = {digest for row in rows for digest in row if digest}
    enqueue(tx.connection, FINISH, FilesArgs(tuple(sorted(files))))
