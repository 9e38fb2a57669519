"""Withholds every recorded file in which an item that is now a state secret is heard or seen."""

from collections.abc import Iterable, Mapping, Sequence

from msgspec.structs import replace
from sqlalchemy import select

from hub.meeting.media.clips import Span
from hub.meeting.public_record import public_record
from hub.web.requests import PageRequest
from office.decisions.record.account_builder import with_children
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.replay.process import times_of_items
from office.sessions.documents.tables import paper_items
from office.sessions.session.access import SessionContext


def open_shelf(request: PageRequest, context: SessionContext, sitting: str) -> RecordingFolder:
    """Return a sitting's recording, limited to the files that pages may show.

    Nothing is erased, because an item may have been marked secret by mistake.
    """
    shelf = RecordingFolder.of(request.site.auth.settings, context.number, sitting)
    if not shelf.is_there:
        return shelf
    if context.meeting.privacy.veils:
        shelf = replace(shelf, public=public_record(context.meeting))
    marks = request.db.scalars(select(paper_items.c.item).filter_by(session=context.number))
    secret = with_children(context.meeting, frozenset(marks))
    return (
        without_items(shelf, secret, times_of_items(request, context.number, secret))
        if secret
        else shelf
    )


def without_items(
    shelf: RecordingFolder, secret: frozenset[str], times: Mapping[str, Sequence[Span]]
) -> RecordingFolder:
    """Return the recording without these items, which were under way in each room at these times.

    Times count as well as items: the chair speaks without a clip, and a vote's clip runs on into
    whatever follows it.
    """
    plan, progress = shelf.plan(), shelf.progress()
    if plan is None:
        return shelf  # nothing is handed out without one
    kept_back = {
        entry.id: entry.spans
        for entry in plan.wanted
        if entry.item in secret or _overlap(entry.spans, times.get(entry.room, ()))
    }
    spans = [span for part in (*times.values(), *kept_back.values()) for span in part]
    if not _overlap(plan.heard, spans):
        return shelf
    films = (
        film.file
        for film in (progress.films if progress else ())
        if not _overlap([Span(film.began, film.began + film.length)], spans)
    )
    clips = {entry.id for entry in plan.wanted} - kept_back.keys()
    return replace(shelf, only=frozenset(clips | {name.partition(".")[0] for name in films}))


def _overlap(some: Iterable[Span], others: Sequence[Span]) -> bool:
    return any(a.began < b.ended and b.began < a.ended for a in some for b in others)
