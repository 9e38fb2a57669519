"""Tells the clerk when a published session needs a new version.

An edition is one stored, unchangeable version of something published on the portal.
"""

from collections.abc import Iterator

from sqlalchemy import Connection, Text, cast, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.documents.access import SHELF
from office.documents.redaction.tables import public_copies
from office.documents.rules import State as Version
from office.documents.tables import documents, renditions, versions
from office.kit.roles import RECORD_KEEPERS
from office.kit.today import Todo
from office.publishing.editions import State
from office.publishing.sessions import outdated_files
from office.publishing.sessions.jobs import page_of
from office.publishing.sessions.public import ANNULLED_PAPERS, SESSIONS, annulled_results, session
from office.publishing.tables import edition_files, editions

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
    .where(versions.c.id.not_in(ANNULLED_PAPERS))  # these leave the portal by themselves
    .group_by(editions.c.key, edition_files.c.file)
    .having(func.count().filter(versions.c.state == Version.ISSUED, documents.c.to_all) == 0)
    .distinct()
)
_WHY = {"publishing.todo_erased": _ERASED, "publishing.todo_taken_back": _TAKEN_BACK}


def behind(connection: Connection, now: int) -> list[int]:
    """Return the sessions whose public version holds a result that no longer stands."""
    public = (session(connection, id, now) for id in annulled_results(connection))
    return [entry.id for entry in public if entry and entry.outdated]


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each session to publish again, and one for outdated document files.

    A session needs it if its newest edition was erased, holds a document that was taken back, or
    holds a result that was annulled or replaced.
    """
    with request.site.office.connect() as connection:
        results = [(why, key) for why, query in _WHY.items() for key in connection.scalars(query)]
        results += [("publishing.todo_annulled", id) for id in behind(connection, request.now)]
    for reason, key in results:
        if int(key) in request.user.hidden_meetings():
            continue
        title, action = (
            text(request.user.language, value) for value in (reason, "publishing.session")
        )
        # Citizens can read a withdrawn document until the next version.
        urgent = reason == "publishing.todo_taken_back"
        yield Todo(title=title, path=page_of(key), act=action, urgent=urgent)
    if request.user.may(RECORD_KEEPERS):
        yield from outdated_files.today(request)
