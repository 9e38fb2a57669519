"""A session's documents as a screen lists them; `hub/client/documents/shelf.ts` is its twin."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.documents.access import (
    SHELF,
    readable,
    readable_in_meeting,
    select_versions,
    withdrawn_from,
)
from office.documents.appraised import AppraisedItems, appraised_items, listed_in
from office.documents.compare.summary import changes_of
from office.documents.rules import Kind, State
from office.documents.tables import openings, paper_items, renditions, versions

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.web.users import Site
    from office.documents.access import Reader

FACTS = ("item", "kind", "day", "title", "body", "offline")


def shelf_of(connection: Connection, reader: Reader, session: int) -> dict[str, Any]:
    """Return what a reader has in a session, each dossier in its order."""
    appraised = appraised_items(connection, session) if session in reader.private else {}
    # In the council's session a committee's members have the same texts as everybody else.
    allowed = readable_in_meeting(reader) if appraised else readable(reader)
    query = select_versions(allowed & listed_in(session, appraised))
    rows = connection.execute(query.order_by(versions.c.document, versions.c.number)).all()
    changes = changes_of(connection, [row.id for row in rows if row.number > 1])
    opened = set(connection.scalars(select(openings.c.version).filter_by(person=reader.person)))
    grouped = groupby(rows, lambda row: row.document)
    listed = [_document([*own], opened, changes, appraised) for _, own in grouped]
    listed.sort(key=lambda document: list(Kind).index(document["kind"]))
    on_paper = set(connection.scalars(select(paper_items.c.item).filter_by(session=session)))
    if reader.closed_item and session == reader.session:
        on_paper.add(reader.closed_item)
    mine = {"session": session, "person": reader.person}
    gone = _withdrawn(connection, reader, listed_in(session, appraised))
    return {**mine, "onPaper": sorted(on_paper), "documents": listed, "withdrawn": gone}


def withdrawal_of(connection: Connection, reader: Reader, version: int) -> dict[str, object] | None:
    """Tell somebody who had a version that it was withdrawn, and which one they have instead."""
    gone = connection.execute(
        select_versions(withdrawn_from(reader) & (versions.c.id == version))
    ).first()
    if gone is None:
        return None
    issued = select_versions(readable(reader) & (versions.c.document == gone.document))
    newest = connection.execute(issued.order_by(versions.c.number.desc()).limit(1)).first()
    current = {"id": newest.id, "number": newest.number} if newest else None
    return {"title": gone.title, "reason": gone.withdrawn_because, "current": current}


def describe_document(version: Row[Any]) -> dict[str, Any]:
    """Return the facts of a version's document."""
    facts = {name: getattr(version, name) for name in FACTS}
    named = {"number": version.document_number, "first": version.first_issued}
    return {"id": version.document, **named, **facts}


def _withdrawn(
    connection: Connection, reader: Reader, listed: ColumnElement[bool]
) -> dict[int, str]:
    reasons = select(versions.c.id, versions.c.withdrawn_because).select_from(SHELF)
    query = reasons.where(withdrawn_from(reader), listed)
    return {row.id: row.withdrawn_because for row in connection.execute(query)}


def _document(
    rows: list[Row[Any]], opened: set[int], changes: Mapping[int, object], appraised: AppraisedItems
) -> dict[str, Any]:
    own = [
        {name: getattr(row, name) for name in ("id", "number", "pages", "reason")}
        | {"opened": row.id in opened, "changes": changes.get(row.id)}
        for row in rows
    ]
    item = appraised.get((rows[0].session, rows[0].item), rows[0].item)
    return {**describe_document(rows[0]), "item": item, "versions": own}


def count_published(site: Site) -> tuple[int, ...]:
    """Count the issued and the withdrawn versions of all sessions, and the erased files."""
    counts = (
        select(func.count()).where(condition).scalar_subquery()
        for condition in (
            versions.c.state == State.ISSUED,
            versions.c.state == State.WITHDRAWN,
            renditions.c.state == "erased",
        )
    )
    with site.office.connect() as connection:
        return tuple(connection.execute(select(*counts)).one())
