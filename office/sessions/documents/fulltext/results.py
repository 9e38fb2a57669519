"""The filters and hits of a search in documents. Its pages are in
`office.decisions.library.search`.
"""

from collections.abc import Iterator
from datetime import date
from functools import partial
from textwrap import shorten
from urllib.parse import urlencode

from msgspec.structs import replace
from sqlalchemy import ColumnElement, select

from hub.catalogue import text
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.kit.formats import parse_id, to_iso_date
from office.kit.search.rules import Query, clean_query, parse
from office.kit.search.sources import Hit
from office.kit.sessions import next_session
from office.sessions.documents.access import SHELF, findable, reader_of
from office.sessions.documents.fulltext.search import Filters, PageMatch, find
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents
from office.sessions.session.access import get_next_session, known_meeting

VERSIONS = "/office/documents/versions"
SCOPES = ("session", "term", "archive")
NARROWING = ("item", "kind", "body", "from", "to")
MOST_BODIES = 200


def wider_search(request: PageRequest, allowed: ColumnElement[bool]) -> dict[str, object] | None:
    query = parse(clean_query(request.query["q"]))
    with request.site.office.connect() as connection:
        for name, asked in _widenings(request.query):
            found = find(connection, query, allowed, filters_of(replace(request, query=asked)))
            if any(place.close for place in found.places):
                count = f"{len(found.places)}{'+' if found.capped else ''}"
                path = f"{request.user.path}?{urlencode(asked)}"
                return {"name": name, "path": path, "count": count}
    return None


def _widenings(asked: dict[str, str]) -> Iterator[tuple[str, dict[str, str]]]:
    scope = asked["scope"] if asked.get("scope") in SCOPES else SCOPES[0]
    if any(asked.get(name) for name in NARROWING):
        yield (
            "unfiltered",
            {name: content for name, content in asked.items() if name not in NARROWING},
        )
    for wider in SCOPES[SCOPES.index(scope) + 1 :]:
        yield wider, {"q": asked["q"], "scope": wider}


def everywhere(request: PageRequest, query: Query) -> tuple[list[Hit], bool]:
    with request.site.office.connect() as connection:
        search_results = find(connection, query, findable(reader_of(request)), Filters())
    hits = [hit_of(request.user.language, query.text, place) for place in search_results.places]
    return hits, search_results.capped


def hit_of(language: str, raw_value: str, place: PageMatch) -> Hit:
    path, page = path_of(raw_value, place), text(language, "fulltext.page", page=place.page)
    status = text(language, "documents.state_withdrawn") if place.withdrawn else ""
    return Hit(
        place.title, path, place.text, page, place.day, place.body, status, close=place.close
    )


def path_of(raw_value: str, place: PageMatch) -> str:
    query = urlencode({"page": place.page, "q": raw_value})
    return f"{VERSIONS}/{place.version}?{query}"


def filters_of(request: PageRequest) -> Filters:
    """Return the filters in the address; without any, the current session is searched."""
    parameter = request.query.get
    item = parameter("item", "")
    return Filters(
        sessions=_sessions(request, "session" if item else parameter("scope", "")),
        item=item.replace("\0", ""),
        kind=parameter("kind", "").replace("\0", ""),
        body=parameter("body", "").replace("\0", ""),
        first_day=day_in(parameter("from", "")),
        last_day=day_in(parameter("to", "")),
    )


def day_in(raw_value: str) -> date | None:
    """Parse a date that is written day first or in ISO format. Return None for blank text."""
    return date.fromisoformat(to_iso_date(raw_value)) if raw_value.strip() else None


def _sessions(request: PageRequest, scope: str) -> tuple[int, ...] | None:
    """Return the numbers of the sessions in a scope, or None for all sessions."""
    if scope == "archive":
        return None
    if scope != "term":
        return (parse_id(request.query.get("session", "")) or next_session(request) or 0,)
    term, outlines = (
        request.site.council_session().session.term,
        known_outlines(request.site, request.user),
    )
    return tuple(number for number, outline in outlines.items() if outline.session.term == term)


def filter_choices(
    request: PageRequest, allowed: ColumnElement[bool]
) -> dict[str, list[tuple[str, str]]]:
    query = select(documents.c.body).select_from(SHELF).where(allowed, documents.c.body != "")
    bodies = request.db.scalars(query.distinct().limit(MOST_BODIES)).all()
    t, context = partial(text, request.user.language), get_next_session(request)
    meeting = known_meeting(request, context.number, context.meeting) if context else Meeting()
    return {
        "scope": [(scope, t(f"fulltext.scope_{scope}")) for scope in SCOPES],
        "kind": [(kind, t(f"documents.kind_{kind}")) for kind in Kind],
        "item": [
            (id, shorten(meeting.items[id].title, 80, placeholder=" …")) for id in meeting.agenda
        ],
        "body": [(body, body) for body in sorted(bodies)],
    }
