"""The lease on a tablet's copies, and the packs of pages it makes them from."""

from __future__ import annotations

import secrets
import time
from threading import Lock
from typing import TYPE_CHECKING, Any

from msgspec import json
from sqlalchemy import select
from starlette.responses import Response

from hub.auth import copies
from hub.meeting.base import Refused
from hub.web.rendering import dressed
from hub.web.visit import set_copies
from office.documents.access import readable, reader_of, version_for
from office.documents.offline import rules
from office.documents.page_tiles import tile_digests, tile_grids
from office.documents.shelf.answers import as_json, for_scripts
from office.documents.tables import pages
from office.kit.files.content import read_kept
from office.kit.written import id_in

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from sqlalchemy import Row

    from hub.meeting.state.meeting import Meeting
    from hub.web.asking import Ask

PACK = 4  # pages: about half a megabyte


class Turns:
    """Spreads the tablets' requests over time, without refusing any or holding a thread."""

    def __init__(self) -> None:
        self._last = 0.0
        self._lock = Lock()

    def pause_after(self, size: int, meeting: Meeting) -> float:
        """Return the seconds that a tablet must wait before its next pack."""
        with self._lock:
            now = time.monotonic()
            self._last = rules.next_turn(self._last, now, size, meeting)
            return self._last - now


_TURNS = Turns()


@for_scripts
def lease(ask: Ask) -> Response:
    """Hand out the key, and say for how many seconds copies may be kept."""
    site = ask.site
    set_copies(site, ask.here, copies.unlocked(site.doors.key, ask.session))
    terms = {
        "person": ask.session.person,
        "session": site.sessions.current() or 0,
        "now": ask.now // 1000,
        "seconds": site.doors.settings.offline_hours * 3600,
        "sessionSeconds": rules.session_seconds(site.at_hand(), ask.now),
    }
    return dressed(site, ask.here, as_json(terms))


@for_scripts
def pack(ask: Ask) -> Response:
    """Send a few pages, beginning with the one named; `x-pause` says when to ask again."""
    meeting, reader = ask.site.at_hand(), reader_of(ask)
    if rules.is_voting(meeting):
        return Response(status_code=503)
    with ask.site.office.connect() as connection:
        found = version_for(connection, ask.path["version"], readable(reader))
        wanted = select(*pages.c["number", "picture", "thumbnail", "paragraphs"]).where(
            pages.c.rendition == found.rendition, pages.c.number >= id_in(ask.path["page"])
        )
        rows = connection.execute(wanted.order_by("number").limit(PACK)).all()
        tiled, tiles = tile_grids(connection, found.rendition), dict[str, str]()
        if first := next((row.number for row in rows if row.number in tiled), None):
            rows = [row for row in rows if row.number <= first]  # one map fills a pack
            tiles = tile_digests(connection, found.rendition, first)
    if not rows or found.session != reader.session or not rules.may_keep(found.offline, meeting):
        raise Refused("doors.no_page")
    answer = _as_form(_parts(ask, rows, tiles))
    answer.headers["x-pause"] = f"{_TURNS.pause_after(len(answer.body), meeting):.3f}"
    return answer


def _parts(
    ask: Ask, rows: Sequence[Row[Any]], tiles: dict[str, str]
) -> Iterator[tuple[str, bytes]]:
    """`tiles` are those of the last page."""
    settings = ask.site.doors.settings
    for row in rows:
        yield f"{row.number}/picture", read_kept(settings, row.picture)
        yield f"{row.number}/thumbnail", read_kept(settings, row.thumbnail)
        yield f"{row.number}/words", json.encode(row.paragraphs)
    for name, digest in tiles.items():
        yield f"{rows[-1].number}/tiles/{name}", read_kept(settings, digest)


def _as_form(parts: Iterable[tuple[str, bytes]]) -> Response:
    """Browsers take this format apart by themselves, with `Response.formData`."""
    boundary = secrets.token_hex(16)
    head = '--{}\r\nContent-Disposition: form-data; name="{}"; filename="part"\r\n\r\n'
    body = b"".join(head.format(boundary, name).encode() + data + b"\r\n" for name, data in parts)
    kind = f"multipart/form-data; boundary={boundary}"
    return Response(body + f"--{boundary}--\r\n".encode(), media_type=kind)
