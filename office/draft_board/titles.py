"""Titles the papers that a body has handed in by their first page, once that has been read.

They are filed at once, when only the names of their files are known.
"""

from hub.meeting.base import SECOND
from office.documents.access import select_versions
from office.documents.intake.duplicates import heading_of
from office.documents.intake.guessing.heading import title_of_file
from office.documents.tables import VersionDetails, documents, renditions, versions
from office.draft_board.queries import StoredDraft
from office.kit.changes import Change
from office.kit.database.records import fetch_all

PATIENCE = 24 * 3600 * SECOND  # a page that gives no title is not read again for ever


def title_by_headings(tx: Change, row: StoredDraft) -> None:
    """Give a draft's new papers their printed titles, unless a clerk has titled them."""
    if not row.seen_reports:
        return
    is_new = versions.c.id.in_(row.seen_versions) & (versions.c.added_at > tx.now - PATIENCE)
    query = select_versions(is_new & (renditions.c.state == "ready"))
    for version in fetch_all(tx.connection, VersionDetails, query):
        if version.title == title_of_file(version.name):
            title = heading_of(tx.connection, version.rendition, version.name).title
            if title.sure and title.value != version.title:
                tx.update(documents, version.document, title=title.value)
