"""Lists a meeting's documents together with the council's dossiers that it appraises.

Nothing is copied, so a new version or a withdrawal shows at once. `access` says who may read them.

In the queries that slices register, `plenary` is the council's session and `draft` is its agenda
item.
"""

from collections.abc import Iterable

from sqlalchemy import ColumnElement, Connection, func, or_, select

from hub.meeting.state.meeting import Meeting
from office.kit.registry import implementations_of
from office.sessions.documents.access import IN_FILE, MEMBERS, SHELF, may_appraise
from office.sessions.documents.hooks import APPRAISED_ITEMS, ASSIGNED_ITEMS
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, recipients, versions

AppraisedItems = dict[tuple[int, str], str]


def appraised_items(connection: Connection, session: int) -> AppraisedItems:
    return {
        (row.plenary, row.draft): row.item
        for linked in implementations_of(APPRAISED_ITEMS)
        for row in connection.execute(linked.filter_by(session=session))
    }


def listed_in(session: int, appraised: Iterable[tuple[int, str]]) -> ColumnElement[bool]:
    """Return the condition that a document belongs to a meeting or to an item that it appraises."""
    dossiers = (
        (documents.c.session == plenary) & (documents.c.item == item) for plenary, item in appraised
    )
    return or_(documents.c.session == session, *dossiers)


def unreadable_items(connection: Connection, session: int, meeting: Meeting) -> AppraisedItems:
    """Return the appraised items that have no documents, or a document that some member cannot
    read.
    """
    if not (appraised := appraised_items(connection, session)):
        return {}
    members = {person.id for person in meeting.people.values() if MEMBERS & {*person.roles}}
    recipient_count = select(func.count()).where(
        recipients.c.document == documents.c.id, recipients.c.person.in_(members)
    )
    reaches_all = documents.c.to_all | (recipient_count.scalar_subquery() == len(members))
    opened = _items_readable_before_issue(connection, session, meeting)
    reaches_all &= (versions.c.state == State.ISSUED) | listed_in(session, opened)
    facts = documents.c["id", "session", "item"]
    query = select(*facts, reaches_all.label("is_read")).select_from(SHELF)
    rows = connection.execute(query.where(IN_FILE, listed_in(session, appraised))).all()
    readable_ids = {row.id for row in rows if row.is_read}
    filed = {(row.session, row.item) for row in rows}
    lacking = {(row.session, row.item) for row in rows if row.id not in readable_ids}
    return {key: item for key, item in appraised.items() if key in lacking or key not in filed}


def _items_readable_before_issue(
    connection: Connection, session: int, meeting: Meeting
) -> set[tuple[int, str]]:
    """Return the council's items whose unissued documents all members of a meeting may read."""
    units = [body.unit for body in meeting.host.bodies] if meeting.host else []
    queries = []
    if may_appraise(meeting.host, MEMBERS):
        queries += [
            linked.filter_by(session=session, opens_file=True)
            for linked in implementations_of(APPRAISED_ITEMS)
        ]
    if len(units) == 1:
        queries += [
            assigned.where(assigned.selected_columns.unit == units[0])
            for assigned in implementations_of(ASSIGNED_ITEMS)
        ]
    return {(row.plenary, row.draft) for query in queries for row in connection.execute(query)}
