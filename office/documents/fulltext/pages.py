"""The search as the office's page, as JSON for the tablets, and as part of "search everywhere"."""

from __future__ import annotations

from datetime import date
from functools import partial
from textwrap import shorten
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.base import Refused
from office.documents.access import SHELF, findable, readable, reader_of
from office.documents.fulltext.finding import Filters, Found, Place, find
from office.documents.rules import Kind
from office.documents.shelf.answers import as_json, for_scripts
from office.documents.tables import documents
from office.kit.rendering import show
from office.kit.search.rules import Query, marked, parse, snippet, tidy_query
from office.kit.search.sources import Hit
from office.kit.written import id_in, iso_day

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.asking import Ask

SCOPES = ("session", "term", "archive")
NARROWING = ("item", "kind", "body", "from", "to")
MOST_BODIES = 200


def front(ask: Ask) -> Response:
    """Show the form and what it finds."""
    typed, allowed = tidy_query(ask.query.get("q", "")), findable(reader_of(ask))
    query, found, refusal = parse(typed), Found([], capped=False), None
    bodies = select(documents.c.body).select_from(SHELF).where(allowed, documents.c.body != "")
    with ask.site.office.connect() as connection:
        named = connection.scalars(bodies.distinct().limit(MOST_BODIES)).all()
        try:
            found = find(connection, query, allowed, filters_of(ask))
        except Refused as wrong:
            refusal = wrong
        empty = typed and not (found.places or refusal)
        wider = _wider(connection, ask, query, allowed) if empty else None
    form = {"asked": ask.query | {"q": typed}, "choices": _choices(ask, named), "refusal": refusal}
    results = {"found": found, "shown": partial(_shown, query), "path_of": partial(path_of, typed)}
    outlines = ask.site.sessions.outlines()
    return show(ask, "fulltext/front.html", 200, outlines=outlines, wider=wider, **form, **results)


def _wider(
    connection: Connection, ask: Ask, query: Query, allowed: ColumnElement[bool]
) -> dict[str, object] | None:
    """Return the narrowest of the wider searches that finds something."""
    for name, asked in _widenings(ask.query):
        found = find(connection, query, allowed, filters_of(replace(ask, query=asked)))
        if found.places:
            count = f"{len(found.places)}{'+' if found.capped else ''}"
            return {"name": name, "path": f"{ask.here.path}?{urlencode(asked)}", "count": count}
    return None


def _widenings(asked: dict[str, str]) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the search without its filters, then in the term, then in all sessions."""
    scope = asked["scope"] if asked.get("scope") in SCOPES else SCOPES[0]
    if any(asked.get(name) for name in NARROWING):
        yield "unfiltered", {name: said for name, said in asked.items() if name not in NARROWING}
    for wider in SCOPES[SCOPES.index(scope) + 1 :]:
        yield wider, {"q": asked["q"], "scope": wider}


@for_scripts
def for_screens(ask: Ask) -> Response:
    """Answer a tablet: only what is issued, whoever asks."""
    query = parse(tidy_query(ask.query.get("q", "")))
    allowed = readable(reader_of(ask))
    with ask.site.office.connect() as connection:
        found = find(connection, query, allowed, filters_of(ask))
    names = ("document", "version", "page", "title", "session", "item", "kind")
    hits = [
        {name: getattr(place, name) for name in names} | {"snippet": _shown(query, place.text)}
        for place in found.places
    ]
    return as_json({"hits": hits, "capped": found.capped})


def everywhere(ask: Ask, query: Query) -> tuple[list[Hit], bool]:
    """Return the hits in all sessions, and whether there may be more."""
    with ask.site.office.connect() as connection:
        found = find(connection, query, findable(reader_of(ask)), Filters())
    typed, page = (
        tidy_query(ask.query.get("q", "")),
        partial(text, ask.here.language, "fulltext.page"),
    )
    hits = [
        Hit(one.title, path_of(typed, one), one.text, page(page=one.page), one.day)
        for one in found.places
    ]
    return hits, found.capped


def path_of(typed: str, place: Place) -> str:
    """Return the office's address of a place, with the words to mark there."""
    query = urlencode({"page": place.page, "q": typed})
    return f"/office/documents/versions/{place.version}?{query}"


def filters_of(ask: Ask) -> Filters:
    """Return the filters in the address; without any, the current session is searched."""
    said = ask.query.get
    item = said("item", "")
    return Filters(
        sessions=_sessions(ask, "session" if item else said("scope", "")),
        item=item.replace("\0", ""),
        kind=said("kind", "").replace("\0", ""),
        body=said("body", "").replace("\0", ""),
        first_day=day_in(said("from", "")),
        last_day=day_in(said("to", "")),
    )


def day_in(typed: str) -> date | None:
    """Return a day that is written day first or as ISO has it; None for nothing."""
    return date.fromisoformat(iso_day(typed)) if typed.strip() else None


def _sessions(ask: Ask, scope: str) -> tuple[int, ...] | None:
    if scope == "archive":
        return None
    if scope != "term":
        return (id_in(ask.query.get("session", "")) or ask.site.sessions.current() or 0,)
    term, outlines = ask.site.at_hand().session.term, ask.site.sessions.outlines()
    return tuple(number for number, one in outlines.items() if one.session.term == term)


def _shown(query: Query, words: str) -> list[tuple[str, bool]]:
    return marked(query, snippet(query, words))


def _choices(ask: Ask, bodies: Sequence[str]) -> dict[str, list[tuple[str, str]]]:
    say, meeting = partial(text, ask.here.language), ask.site.at_hand()
    return {
        "scope": [(scope, say(f"fulltext.scope_{scope}")) for scope in SCOPES],
        "kind": [(kind, say(f"documents.kind_{kind}")) for kind in Kind],
        "item": [
            (id, shorten(meeting.items[id].title, 80, placeholder=" …")) for id in meeting.agenda
        ],
        "body": [(body, body) for body in sorted(bodies)],
    }
