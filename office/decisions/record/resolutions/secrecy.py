"""Erases a resolution whose item or draft turns out to be a state secret. Its number stays."""

from collections.abc import Collection

from sqlalchemy import Text, cast, exists, select

from office.decisions.record.resolutions.erratum import erratum_subjects
from office.decisions.record.resolutions.store import (
    ResolutionWithText,
    list_resolutions,
    subject_of,
)
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.changes import Change
from office.kit.search.index import index
from office.papers.paperwork.secrecy import erase_papers
from office.papers.paperwork.store import erase_texts
from office.sessions.documents.access import SHELF
from office.sessions.documents.tables import documents, paper_items, renditions, versions

# The subjects of the resolutions that rest on a closed sitting.
CLOSED_RESOLUTIONS = select(
    "resolution:" + cast(resolutions.c.session, Text) + ":" + resolutions.c.item
).where(resolutions.c.closed)


def forget_secrets(tx: Change) -> None:
    """Forget each resolution whose item is marked, or whose draft or annex is marked or erased."""
    is_item_marked = exists().where(
        paper_items.c.session == resolutions.c.session, paper_items.c.item == resolutions.c.item
    )
    is_document_marked = exists().where(
        paper_items.c.session == documents.c.session, paper_items.c.item == documents.c.item
    )
    gone = (
        select(versions.c.id)
        .select_from(SHELF)
        .where(is_document_marked | (renditions.c.state == "erased"))
    )
    voted = texts.c.voted["version"].as_integer()
    for row in list_resolutions(
        tx.connection, is_item_marked | texts.c.version.in_(gone) | voted.in_(gone)
    ):
        forget(tx, row)
    lost = set(map(tuple, tx.connection.execute(gone.add_columns(versions.c.added_at))))
    for row in list_resolutions(tx.connection, texts.c.annexes.is_not(None)) if lost else ():
        if any((annex["version"], annex["added_at"]) in lost for annex in row.annexes or ()):
            forget(tx, row)


def forget_items(tx: Change, session: int, items: Collection[str]) -> None:
    """Forget the resolutions of an item that is marked, and of its parts."""
    of_items = (resolutions.c.session == session) & resolutions.c.item.in_(items)
    for row in list_resolutions(tx.connection, of_items):
        forget(tx, row)
    forget_secrets(tx)


def forget(tx: Change, row: ResolutionWithText) -> None:
    """Delete a resolution's text, and the title and files of each edition and correction."""
    tx.connection.execute(texts.delete().filter_by(id=row.id))
    index(tx.connection, texts, row.id)
    subject = subject_of(row.session, row.item)
    errata = erratum_subjects(tx.connection, subject)
    erase_texts(tx, errata)
    erase_papers(tx, [subject, *errata])
