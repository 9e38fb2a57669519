"""Tells the clerk when a published session needs a new version."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import Text, cast, func, select

from hub.catalogue import text
from office.documents.access import SHELF
from office.documents.redaction.tables import public_copies
from office.documents.rules import State as Version
from office.documents.tables import documents, renditions, versions
from office.kit.roles import RECORDING
from office.kit.today import Todo
from office.publishing.editions import State
from office.publishing.sessions import outdated_files
from office.publishing.sessions.making import page_of
from office.publishing.sessions.public import SESSIONS, annulled_in, session
from office.publishing.tables import edition_files, editions

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

    from hub.web.asking import Ask

_OWN = select(editions.c.key).where(editions.c.kind == SESSIONS)
_ERASED = _OWN.group_by(editions.c.key).having(
    func.max(editions.c.version).filter(editions.c.state == State.ERASED)
    == func.max(editions.c.version)
)
_NEWEST = select(func.max(editions.c.id)).filter_by(kind=SESSIONS, state=State.PUBLISHED)
_TAKEN_BACK = (
    _OWN.join(edition_files)
    .outerjoin(public_copies, public_copies.c.file == edition_files.c.file)
    .join(
        SHELF,
        (renditions.c.pdf == edition_files.c.file) | (renditions.c.id == public_copies.c.rendition),
    )
    .where(editions.c.id.in_(_NEWEST.group_by(editions.c.key).correlate(None)))
    .where(cast(documents.c.session, Text) == editions.c.key)
    .group_by(editions.c.key, edition_files.c.file)
    .having(func.count().filter(versions.c.state == Version.ISSUED, documents.c.to_all) == 0)
    .distinct()
)
_WHY = {"publishing.todo_erased": _ERASED, "publishing.todo_taken_back": _TAKEN_BACK}


def behind(connection: Connection, now: int) -> list[int]:
    """Return the sessions whose public version was made before one of its votes was annulled."""
    public = (session(connection, id, now) for id in annulled_in(connection))
    return [it.id for it in public if it and it.annulled]


def today(ask: Ask) -> Iterator[Todo]:
    with ask.site.office.connect() as connection:
        found = [(why, key) for why, query in _WHY.items() for key in connection.scalars(query)]
        found += [("publishing.todo_annulled", id) for id in behind(connection, ask.now)]
    for why, key in found:
        title, act = (text(ask.here.language, it) for it in (why, "publishing.session"))
        yield Todo(title=title, path=page_of(key), act=act)
    if ask.here.may(RECORDING):
        yield from outdated_files.today(ask)
