"""Replays journals in a child process, which caches the last ones until it idles for a minute.

In the hub, replaying would hold the interpreter's lock against the hall's sockets.
"""

from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

import msgspec

from db import journal
from db.engine import read_only_engine
from hub.errors import UserError
from hub.meeting.media.clips import Span
from hub.record.replay import VerificationError
from hub.web.requests import PageRequest
from office.decisions.record.replay.checkpoints import ReplayedJournal
from office.decisions.record.replay.seek import moment_on
from office.decisions.record.replay.shapes import Moment, ReplayQuery
from office.kit.processes import apart, make_file

MAX_CACHED = 2
UNENDED = 2**62


class JournalLocation(NamedTuple):
    data: Path
    database: str
    session: int


def moment_for(request: PageRequest, session: int, query: ReplayQuery) -> Moment:
    """Return a past moment for a page. The caller has put the visitor's roles in the query."""
    return apart(
        Moment, _moment, _journal(request, session), request.site.sessions.head(session), query
    )


def _moment(location: JournalLocation, head: str, query: ReplayQuery) -> Moment:
    """Replay a journal and return the wanted moment. This runs in the child process."""
    return moment_on(load_replay(location, head), query)


def times_of_items(
    request: PageRequest, session: int, items: frozenset[str]
) -> dict[str, list[Span]]:
    """Return when any of these items was under way, by room, on the journal's clock."""
    answer = _cached_times(_journal(request, session), request.site.sessions.head(session), items)
    return msgspec.json.decode(answer, type=dict[str, list[Span]])


@lru_cache(maxsize=8)  # a player asks for a file in many parts
def _cached_times(location: JournalLocation, head: str, items: frozenset[str]) -> bytes:
    return make_file(_times, location, head, items)


def _times(location: JournalLocation, head: str, items: frozenset[str]) -> bytes:
    """Return, as JSON, the spans during which these items were under way in each room."""
    replay, times = load_replay(location, head), dict[str, list[Span]]()
    for stretch in replay.contents.stretches["item"]:
        if stretch.item in items:
            ended = replay.at_of(stretch.last) if stretch.last else UNENDED
            times.setdefault(stretch.room, []).append(Span(replay.at_of(stretch.first), ended))
    return msgspec.json.encode(times)


def _journal(request: PageRequest, session: int) -> JournalLocation:
    settings = request.site.auth.settings
    return JournalLocation(settings.data_dir, settings.database_url, session)


def load_replay(location: JournalLocation, head: str) -> ReplayedJournal:
    """Return the journal replayed at least up to this head. Only new events are read."""
    replay = _cached_replay(location)
    if replay.head.digest.hex() == head:
        return replay
    rows = _rows(location, after=max(0, replay.head.number - 1))
    if replay.head.number and (not rows or rows.pop(0).digest != replay.head.digest):
        _cached_replay.cache_clear()  # a backup was restored meanwhile
        replay, rows = _cached_replay(location), _rows(location, after=0)
    try:
        replay.extend(rows)
    except VerificationError as error:
        raise UserError("record.unfit", number=error.number) from error
    return replay


def _rows(location: JournalLocation, after: int) -> list[journal.Row]:
    engine = read_only_engine(location.data, location.database)
    try:
        with engine.connect() as connection:
            return list(journal.read(connection, location.session, after))
    finally:
        engine.dispose()


@lru_cache(maxsize=MAX_CACHED)
def _cached_replay(_: JournalLocation) -> ReplayedJournal:
    """Return the cached replay for a journal, which starts empty. The argument is the key."""
    return ReplayedJournal()
