"""Tells the clerk when a published session needs a new version."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import Connection, Text, cast, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.transcripts.tables import transcripts
from office.kit.roles import RECORD_KEEPERS
from office.kit.today import Todo
from office.public.publishing.editions import State
from office.public.publishing.papers import is_wrong_scan
from office.public.publishing.sessions import outdated_files
from office.public.publishing.sessions.jobs import page_of
from office.public.publishing.sessions.journal_notes import annulled_results, promise_wordings
from office.public.publishing.sessions.public import SESSIONS, sessions_among
from office.public.publishing.tables import editions
from office.sessions.documents.tables import documents, versions

_OWN = select(editions.c.key).where(editions.c.kind == SESSIONS)
_ERASED = _OWN.group_by(editions.c.key).having(
    func.max(editions.c.version).filter(editions.c.state == State.ERASED)
    == func.max(editions.c.version)
)
_LAST_PUBLISHED = select(func.max(editions.c.shows_at)).where(
    editions.c.kind == SESSIONS, editions.c.key == cast(transcripts.c.session, Text)
)
# A correction of a confirmed text confirms it anew.
_CHECKED_SINCE = select(transcripts.c.session).where(
    transcripts.c.confirmed_at > _LAST_PUBLISHED.scalar_subquery()
)


def behind(connection: Connection, now: int) -> list[int]:
    """Return the sessions with a correction that the public gets only with a new version."""
    with_wrong_scan = select(documents.c.session).join(versions).where(is_wrong_scan())
    corrected = {
        *annulled_results(connection),
        *(id for id, _ in promise_wordings(connection)),
        *connection.scalars(with_wrong_scan),
        *connection.scalars(_CHECKED_SINCE),
    }
    public = sessions_among(connection, corrected, now) if corrected else []
    return sorted(session.id for session in public if session.is_behind)


def today(request: PageRequest) -> Iterator[Todo]:
    results = [("publishing.todo_erased", int(key)) for key in request.db.scalars(_ERASED)]
    results += [("publishing.todo_corrected", id) for id in behind(request.db, request.now)]
    t = partial(text, request.user.language)
    for reason, id in results:
        if id not in request.user.hidden_meetings():
            yield Todo(
                title=t(reason),
                path=page_of(id),
                act=t("publishing.session"),
                urgent=reason == "publishing.todo_erased",  # citizens have lost the whole session
            )
    if request.user.may(RECORD_KEEPERS):
        yield from outdated_files.today(request)
