"""Lists a meeting's documents together with the council's dossiers that it appraises.

Nothing is copied, so a new version or a withdrawal shows at once, and nobody gains a right.
"""

from sqlalchemy import ColumnElement, Connection, or_

from office.documents.tables import documents
from office.kit.registry import slices

AppraisedItems = dict[tuple[int, str], str]


def appraised_items(connection: Connection, session: int) -> AppraisedItems:
    """Map the council's session and item to the item of this meeting that appraises it."""
    return {
        (row.plenary, row.draft): row.item
        for entry in slices()
        if entry.appraised_items is not None
        for row in connection.execute(entry.appraised_items.filter_by(session=session))
    }


def listed_in(session: int, appraised: AppraisedItems) -> ColumnElement[bool]:
    """Return the condition that a document is a meeting's own, or one that it appraises."""
    dossiers = (
        (documents.c.session == plenary) & (documents.c.item == item) for plenary, item in appraised
    )
    return or_(documents.c.session == session, *dossiers)
