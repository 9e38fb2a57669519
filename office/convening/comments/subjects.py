"""What can be commented on, in the agenda's order. A secret item is left out, comments and all."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Row, Select, select

from hub.catalogue import text
from hub.meeting.kinds import ItemStage, Stage
from office.convening.comments.tables import comments
from office.convening.queries import agenda_of
from office.documents.access import select_versions
from office.documents.tables import documents, versions
from office.kit.council.cached_sql import cached_sql

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection

    from office.session.access import SessionContext


class Subject(Struct, kw_only=True):
    """An item, or one version of one of its documents."""

    heading: str  # the item's
    item: str = ""
    version: int = 0
    document: str = ""
    is_open: bool
    newest: bool = True
    comments: list[Row[Any]] = []

    @property
    def query(self) -> str:
        return urlencode({"version": self.version} if self.version else {"item": self.item})


def subjects_of(
    connection: Connection,
    context: SessionContext,
    language: str,
    visible: ColumnElement[bool],
    person: str = "",
) -> list[Subject]:
    """Return the subjects among the `visible` versions, with one person's comments or with all."""
    rows = connection.execute(_versions(visible, context.number)).all()
    newest = set({row.document: row.id for row in rows}.values())
    subjects = {}
    for item in _items(connection, context, language):
        subjects[item.item, 0] = item
        for row in (row for row in rows if row.item == item.item):
            title = text(language, "comments.version", title=row.title, number=row.number)
            subjects["", row.id] = replace(
                item, item="", comments=[], version=row.id, document=title
            )
            subjects["", row.id].newest = row.id in newest
    written = select(comments).filter_by(session=context.number).order_by(comments.c.id)
    for row in connection.execute(written.filter_by(person=person) if person else written):
        if subject := subjects.get((row.item, row.version)):
            subject.comments.append(row)
    return list(subjects.values())


@cached_sql
def _versions(visible: ColumnElement[bool], session: int) -> Select[Any]:
    query = select_versions(visible & (documents.c.session == session))
    return query.order_by(versions.c.document, versions.c.number)


def _items(connection: Connection, context: SessionContext, language: str) -> list[Subject]:
    """Return the session as a whole and each item; one is open until it is taken up."""
    meeting = context.meeting
    running = meeting.session.stage is not Stage.CLOSED
    items = [
        Subject(
            heading=text(language, "comments.item", number=line.number, title=line.title),
            item=line.item,
            is_open=running and meeting.items[line.item].stage is ItemStage.PLANNED,
        )
        for line in agenda_of(connection, context.number, meeting)
        if not line.secret
    ]
    return [Subject(heading=text(language, "comments.whole"), is_open=running), *items]
