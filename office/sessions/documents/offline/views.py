"""The routes from which a tablet gets its lease on offline copies, and packs of pages to keep.

A lease is the key to a tablet's encrypted copies, and the time for which it may keep them.
"""

import secrets
import time
from collections.abc import Iterable, Iterator, Sequence
from threading import Lock
from typing import Any

from msgspec import json
from sqlalchemy import select
from starlette.responses import Response

from hub.auth import offline_keys
from hub.auth.keys import Key
from hub.errors import NotFound
from hub.meeting.state.meeting import Meeting
from hub.web.rendering import with_cookies
from hub.web.requests import PageRequest
from hub.web.users import set_copies_cookie
from office.council.roster.partings import list_partings
from office.kit.database.records import Record, fetch_all
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.responses import json_errors, json_response
from office.kit.sessions import screen_session
from office.sessions.documents.access import readable, reader_of, version_for
from office.sessions.documents.offline import rules
from office.sessions.documents.page_tiles import tile_digests, tile_grids
from office.sessions.documents.tables import pages

PACK = 4  # pages: about half a megabyte
AT_ONCE = 6
PLACE_SECONDS, SLOWEST_RATE = 2.0, 80_000  # bytes a second; a slower tablet loses its place


class _PackedPage(Record, frozen=True):
    number: int
    picture: str
    thumbnail: str
    paragraphs: list[list[list[Any]]]


class Turns:
    """Spreads the tablets' requests over time, without holding a thread.

    In a sitting only a few download at once. Many would fill the access point's queue, however
    fast it is, and the opening of a vote would be lost in it.
    """

    def __init__(self) -> None:
        self._last = 0.0
        self._downloading: dict[str, float] = {}  # until when each person keeps their place
        self._lock = Lock()

    def admit(self, person: str, now: float) -> bool:
        """Give a person one of the places for downloading. Return False if all are taken."""
        with self._lock:
            others = {
                who: until
                for who, until in self._downloading.items()
                if until > now and who != person
            }
            if len(others) >= AT_ONCE:
                return False
            self._downloading = others | {person: now + PLACE_SECONDS}
            return True

    def pause_after(self, person: str, size: int, meeting: Meeting, now: float) -> float:
        with self._lock:
            self._last = rules.next_turn(self._last, now, size, meeting)
            if person in self._downloading:
                self._downloading[person] = now + PLACE_SECONDS + size / SLOWEST_RATE
            return self._last - now


_TURNS = Turns()


def _offline_key(request: PageRequest) -> Key:
    """Return the key for offline copies.

    It changes when two people who were mistaken for one are separated (a parting), so that nobody
    can open older copies.
    """
    key = request.site.auth.key
    partings = list_partings(request.db, request.session.person)
    return key.derive("parted", str(partings[-1].id).encode()) if partings else key


@json_errors
def lease(request: PageRequest) -> Response:
    """Hand out the key, and say for how many seconds copies may be kept."""
    site = request.site
    set_copies_cookie(
        site, request.user, offline_keys.unlocked(_offline_key(request), request.session)
    )
    terms = {
        "person": request.session.person,
        "session": screen_session(request),
        "now": request.now // 1000,
        "seconds": site.auth.settings.offline_hours * 3600,
        "sessionSeconds": rules.session_seconds(_screen_meeting(request), request.now),
    }
    return with_cookies(site, request.user, json_response(terms))


@json_errors
def pack(request: PageRequest) -> Response:
    """Send a few pages, beginning with the one named; `x-pause` says when to ask again."""
    meeting, reader = _screen_meeting(request), reader_of(request)
    if rules.is_voting(meeting) or rules.is_voting(request.site.at_hand()):
        return Response(status_code=503)
    person = request.session.person
    if rules.is_sitting(meeting) and not _TURNS.admit(person, time.monotonic()):
        return Response(status_code=503)
    version = version_for(request.db, request.path["version"], readable(reader))
    wanted = select(*pages.c["number", "picture", "thumbnail", "paragraphs"]).where(
        pages.c.rendition == version.rendition, pages.c.number >= parse_id(request.path["page"])
    )
    packed = fetch_all(request.db, _PackedPage, wanted.order_by("number").limit(PACK))
    tiled, tiles = tile_grids(request.db, version.rendition), dict[str, str]()
    if first := next((page.number for page in packed if page.number in tiled), None):
        packed = [page for page in packed if page.number <= first]  # one map fills a pack
        tiles = tile_digests(request.db, version.rendition, first)
    in_own_session = version.session == reader.session
    if not (packed and in_own_session and rules.may_keep(version.offline, meeting)):
        raise NotFound
    answer = _multipart_response(_pack_files(request, packed, tiles))
    pause = _TURNS.pause_after(person, len(answer.body), meeting, time.monotonic())
    answer.headers["x-pause"] = f"{pause:.3f}"
    return answer


def _screen_meeting(request: PageRequest) -> Meeting:
    number, sessions = screen_session(request), request.site.sessions
    return sessions.meetings().get(number) or (sessions.meeting(number) if number else Meeting())


def _pack_files(
    request: PageRequest, packed: Sequence[_PackedPage], tiles: dict[str, str]
) -> Iterator[tuple[str, bytes]]:
    """Yield the name and content of each file in a pack. `tiles` are those of the last page."""
    settings = request.site.auth.settings
    for page in packed:
        yield f"{page.number}/picture", read_stored_file(settings, page.picture)
        yield f"{page.number}/thumbnail", read_stored_file(settings, page.thumbnail)
        yield f"{page.number}/words", json.encode(page.paragraphs)
    for name, digest in tiles.items():
        yield f"{packed[-1].number}/tiles/{name}", read_stored_file(settings, digest)


def _multipart_response(parts: Iterable[tuple[str, bytes]]) -> Response:
    """Respond with files as multipart form data, which browsers parse with `Response.formData`."""
    boundary = secrets.token_hex(16)
    head = '--{}\r\nContent-Disposition: form-data; name="{}"; filename="part"\r\n\r\n'
    body = b"".join(head.format(boundary, name).encode() + data + b"\r\n" for name, data in parts)
    kind = f"multipart/form-data; boundary={boundary}"
    return Response(body + f"--{boundary}--\r\n".encode(), media_type=kind)
