"""Lists a session's documents as JSON for tablets and desks. This list is called the shelf.

`hub/client/documents/shelf.ts` has the matching types.
"""

from collections.abc import Mapping
from itertools import groupby
from typing import Any

from sqlalchemy import ColumnElement, Connection, func, select, true

from hub.web.users import Site
from office.kit.database.records import fetch_all, fetch_first
from office.sessions.documents.access import (
    SHELF,
    Reader,
    is_withdrawn_document,
    readable,
    readable_in_meeting,
    select_versions,
    withdrawal_reason,
    withdrawn_from,
)
from office.sessions.documents.appraised import AppraisedItems, appraised_items, listed_in
from office.sessions.documents.closed import closed_marker
from office.sessions.documents.compare.summary import changes_of
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import (
    VersionDetails,
    documents,
    openings,
    paper_items,
    recipients,
    renditions,
    versions,
)

FACTS = ("item", "kind", "day", "title", "body", "offline")


def shelf_of(connection: Connection, reader: Reader, session: int) -> dict[str, Any]:
    appraised = appraised_items(connection, session) if session in reader.private else {}
    # In the council's session a committee's members have the same texts as everybody else.
    allowed = readable_in_meeting(reader) if appraised else readable(reader)
    query = select_versions(allowed & listed_in(session, appraised))
    rows = fetch_all(
        connection, VersionDetails, query.order_by(versions.c.document, versions.c.number)
    )
    changes = changes_of(connection, [row.id for row in rows if row.number > 1])
    opened = set(connection.scalars(select(openings.c.version).filter_by(person=reader.person)))
    grouped = groupby(rows, lambda row: row.document)
    listed = [_document_entry([*group], opened, changes, appraised) for _, group in grouped]
    listed.sort(key=lambda document: list(Kind).index(document["kind"]))
    on_paper = set(connection.scalars(select(paper_items.c.item).filter_by(session=session)))
    on_paper |= reader.closed_in(session).on_paper
    owner = {"session": session, "person": reader.person}
    withdrawn = _withdrawal_reasons(connection, reader, listed_in(session, appraised))
    return {**owner, "onPaper": sorted(on_paper), "documents": listed, "withdrawn": withdrawn}


def withdrawal_of(connection: Connection, reader: Reader, version: int) -> dict[str, object] | None:
    """Return why a version was withdrawn from a reader, and which one they have instead.

    Return None if it was not withdrawn from them.
    """
    condition = withdrawn_from(reader) & (versions.c.id == version)
    query = select_versions(condition).add_columns(withdrawal_reason().label("because"))
    withdrawn = connection.execute(query).first()
    if withdrawn is None:
        return None
    issued = select_versions(readable(reader) & (versions.c.document == withdrawn.document))
    newest = fetch_first(
        connection, VersionDetails, issued.order_by(versions.c.number.desc()).limit(1)
    )
    current = {"id": newest.id, "number": newest.number} if newest else None
    return {"title": withdrawn.title, "reason": withdrawn.because, "current": current}


def describe_document(version: VersionDetails) -> dict[str, Any]:
    facts = {name: getattr(version, name) for name in FACTS}
    named = {"number": version.document_number, "first": version.first_issued}
    return {"id": version.document, **named, **facts}


def _withdrawal_reasons(
    connection: Connection, reader: Reader, listed: ColumnElement[bool]
) -> dict[int, str]:
    reasons = select(versions.c.id, withdrawal_reason().label("because")).select_from(SHELF)
    query = reasons.where(withdrawn_from(reader), listed)
    return {row.id: row.because for row in connection.execute(query)}


def _document_entry(
    rows: list[VersionDetails],
    opened: set[int],
    changes: Mapping[int, object],
    appraised: AppraisedItems,
) -> dict[str, Any]:
    listed_versions = [
        {name: getattr(row, name) for name in ("id", "number", "pages", "reason")}
        | {"opened": row.id in opened, "changes": changes.get(row.id)}
        for row in rows
    ]
    item = appraised.get((rows[0].session, rows[0].item), rows[0].item)
    return {**describe_document(rows[0]), "item": item, "versions": listed_versions}


def count_published(site: Site) -> tuple[object, ...]:
    """Return values that change whenever a reader may gain or lose a version."""
    counts = (
        select(func.count()).where(condition).scalar_subquery()
        for condition in (
            versions.c.state == State.ISSUED,
            versions.c.state == State.WITHDRAWN,
            renditions.c.state == "erased",
        )
    )
    sums = (
        select(func.coalesce(func.sum(column), 0)).where(condition).scalar_subquery()
        for column, condition in (
            (documents.c.id, ~documents.c.to_all),
            (documents.c.id, is_withdrawn_document()),
            (recipients.c.id, true()),
        )
    )
    with site.office.connect() as connection:
        return (*connection.execute(select(*counts, *sums)).one(), closed_marker(site))
