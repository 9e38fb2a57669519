"""Replays in a child process, which keeps its last reels until it has been idle for a minute.

In the hub, replaying would hold the interpreter's lock against the hall's sockets.
"""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

import msgspec

from db import journal
from db.engine import read_only_engine
from hub.errors import UserError
from hub.meeting.media.clips import Span
from hub.record.replay import VerificationError
from office.kit.processes import apart, make_file
from office.record.replay.checkpoints import Reel
from office.record.replay.seek import moment_on
from office.record.replay.shapes import Moment

if TYPE_CHECKING:
    from pathlib import Path

    from hub.web.requests import PageRequest
    from office.record.replay.shapes import ReplayQuery

MOST_REELS = 2
UNENDED = 2**62


class Journal(NamedTuple):
    data: Path
    database: str
    session: int


def moment_for(request: PageRequest, session: int, sought: ReplayQuery) -> Moment:
    """Return a moment for a page, which has found out what its visitor is in that session."""
    return apart(
        Moment, _moment, _journal(request, session), request.site.sessions.head(session), sought
    )


def _moment(where: Journal, head: str, sought: ReplayQuery) -> Moment:
    return moment_on(reel_of(where, head), sought)


def times_of_items(
    request: PageRequest, session: int, items: frozenset[str]
) -> dict[str, list[Span]]:
    """Return when any of these items was under way, by room, on the journal's clock."""
    answer = _known_times(_journal(request, session), request.site.sessions.head(session), items)
    return msgspec.json.decode(answer, type=dict[str, list[Span]])


@lru_cache(maxsize=8)  # a player asks for a file in many parts
def _known_times(where: Journal, head: str, items: frozenset[str]) -> bytes:
    return make_file(_times, where, head, items)


def _times(where: Journal, head: str, items: frozenset[str]) -> bytes:
    reel, times = reel_of(where, head), dict[str, list[Span]]()
    for stretch in reel.contents.stretches["item"]:
        if stretch.item in items:
            ended = reel.at_of(stretch.last) if stretch.last else UNENDED
            times.setdefault(stretch.room, []).append(Span(reel.at_of(stretch.first), ended))
    return msgspec.json.encode(times)


def _journal(request: PageRequest, session: int) -> Journal:
    settings = request.site.auth.settings
    return Journal(settings.data_dir, settings.database_url, session)


def reel_of(where: Journal, head: str) -> Reel:
    """Return the journal up to its head at least; only what is new is read."""
    reel = _cached_reel(where)
    if reel.head.digest.hex() == head:
        return reel
    rows = _rows(where, after=max(0, reel.head.number - 1))
    if reel.head.number and (not rows or rows.pop(0).digest != reel.head.digest):
        _cached_reel.cache_clear()  # a backup was restored meanwhile
        reel, rows = _cached_reel(where), _rows(where, after=0)
    try:
        reel.wind(rows)
    except VerificationError as misfit:
        raise UserError("record.unfit", number=misfit.number) from misfit
    return reel


def _rows(where: Journal, after: int) -> list[journal.Row]:
    engine = read_only_engine(where.data, where.database)
    try:
        with engine.connect() as connection:
            return list(journal.read(connection, where.session, after))
    finally:
        engine.dispose()


@lru_cache(maxsize=MOST_REELS)
def _cached_reel(_: Journal) -> Reel:
    return Reel()
