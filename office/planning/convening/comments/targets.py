"""What can be commented on, in the agenda's order. A secret item is left out, comments and all."""

from typing import Any
from urllib.parse import urlencode

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Select, select

from hub.catalogue import text
from hub.meeting.kinds import ItemStage, Stage
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.planning.convening.comments.tables import DelegateComment, comments
from office.planning.convening.queries import agenda_of
from office.sessions.documents.access import select_versions
from office.sessions.documents.tables import VersionDetails, documents, versions
from office.sessions.session.access import SessionContext


class CommentTarget(Struct, kw_only=True):
    """What a comment is about: the session, an item, or one version of an item's document."""

    heading: str  # the item's
    item: str = ""
    version: int = 0
    document: str = ""
    is_open: bool
    newest: bool = True
    comments: list[DelegateComment] = []

    @property
    def query(self) -> str:
        return urlencode({"version": self.version} if self.version else {"item": self.item})


def targets_of(
    connection: Connection,
    context: SessionContext,
    language: str,
    visible: ColumnElement[bool],
    person: str = "",
) -> list[CommentTarget]:
    """Return the session, its items and their `visible` versions, each with its comments.

    With `person`, only that person's comments are loaded.
    """
    visible_versions = fetch_all(connection, VersionDetails, _versions(visible, context.number))
    newest = set({version.document: version.id for version in visible_versions}.values())
    targets = {}
    for item in _items(connection, context, language):
        targets[item.item, 0] = item
        for version in (version for version in visible_versions if version.item == item.item):
            title = text(language, "comments.version", title=version.title, number=version.number)
            targets["", version.id] = replace(
                item, item="", comments=[], version=version.id, document=title
            )
            targets["", version.id].newest = version.id in newest
    written = select(comments).filter_by(session=context.number).order_by(comments.c.id)
    query = written.filter_by(person=person) if person else written
    for comment in fetch_all(connection, DelegateComment, query):
        if target := targets.get((comment.item, comment.version)):
            target.comments.append(comment)
    return list(targets.values())


@cached_sql
def _versions(visible: ColumnElement[bool], session: int) -> Select[Any]:
    """Return the query for a session's `visible` document versions, each document's oldest
    first.
    """
    query = select_versions(visible & (documents.c.session == session))
    return query.order_by(versions.c.document, versions.c.number)


def _items(connection: Connection, context: SessionContext, language: str) -> list[CommentTarget]:
    """Return the targets for the session as a whole and for each item that is not secret.

    An item is open for comments until it is taken up.
    """
    meeting = context.meeting
    running = meeting.session.stage is not Stage.CLOSED
    items = [
        CommentTarget(
            heading=text(language, "comments.item", number=entry.number, title=entry.title),
            item=entry.item,
            is_open=running and meeting.items[entry.item].stage is ItemStage.PLANNED,
        )
        for entry in agenda_of(connection, context.number, meeting)
        if not entry.secret
    ]
    return [CommentTarget(heading=text(language, "comments.whole"), is_open=running), *items]
