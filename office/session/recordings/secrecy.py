"""Keeps back every file in which an item that is a state secret today can be heard or seen."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace
from sqlalchemy import select

from hub.meeting.media.clips import Span
from office.documents.tables import paper_items
from office.record.replay.apart import times_of_items
from office.record.telling import with_children
from office.session.recordings.shelf import Shelf

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from hub.web.asking import Ask
    from office.session.visiting import Held


def open_shelf(ask: Ask, found: Held, sitting: str) -> Shelf:
    """Return a sitting's shelf as pages may show it. Nothing is erased: a mark may be wrong."""
    shelf = Shelf.of(ask.site.doors.settings, found.number, sitting)
    if not shelf.is_there:
        return shelf
    with ask.site.office.connect() as connection:
        marks = connection.scalars(select(paper_items.c.item).filter_by(session=found.number))
        secret = with_children(found.meeting, frozenset(marks))
    return without(shelf, secret, times_of_items(ask, found.number, secret)) if secret else shelf


def without(shelf: Shelf, secret: frozenset[str], times: Mapping[str, Sequence[Span]]) -> Shelf:
    """Return the shelf without these items, which were under way in each room at these times.

    Times count as well as items: the chair speaks without a clip, and a vote's clip runs on into
    whatever follows it.
    """
    plan, progress = shelf.plan(), shelf.progress()
    if plan is None:
        return shelf  # nothing is handed out without one
    kept_back = {
        one.id: one.spans
        for one in plan.wanted
        if one.item in secret or _overlap(one.spans, times.get(one.room, ()))
    }
    spans = [span for part in (*times.values(), *kept_back.values()) for span in part]
    if not _overlap(plan.heard, spans):
        return shelf
    films = (
        one.file
        for one in (progress.films if progress else ())
        if not _overlap([Span(one.began, one.began + one.length)], spans)
    )
    clips = {one.id for one in plan.wanted} - kept_back.keys()
    return replace(shelf, only=frozenset(clips | {name.partition(".")[0] for name in films}))


def _overlap(some: Iterable[Span], others: Sequence[Span]) -> bool:
    return any(a.began < b.ended and b.began < a.ended for a in some for b in others)
