"""A version as the office reads it: a page at a time, with the sought words boxed."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth import accounts
from hub.meeting.base import Refused
from office.documents.access import findable, reader_of, version_in_office
from office.documents.compare.counting import changes_of
from office.documents.content import GRID, Word
from office.documents.dossiers.folders import papers_where
from office.documents.dossiers.showing import pending, show_page
from office.documents.fulltext.tables import page_terms
from office.documents.page_tiles import tile_grids
from office.documents.tables import pages, versions
from office.kit.files.content import send_file
from office.kit.search.rules import Query, marked, parse, tidy_query
from office.kit.written import id_in
from office.session.visiting import roles_in

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.meeting.people import Role
    from hub.web.asking import Ask


def read(ask: Ask) -> Response:
    """Show the page of `?page=`, or else the first that has the words of `?q=`."""
    typed = tidy_query(ask.query.get("q", ""))
    query = parse(typed)
    with ask.site.office.connect() as connection:
        found = _asked(connection, ask)
        hits = _pages_with(connection, found.rendition, query)
        wanted = id_in(ask.query.get("page", "").strip()) or next(iter(hits), 1)
        number = max(1, min(wanted, found.pages))
        own = select(pages).filter_by(rendition=found.rendition, number=number)
        page = connection.execute(own).first()
        tiles = tile_grids(connection, found.rendition).get(number)
        its = findable(reader_of(ask)) & (versions.c.document == found.document)
        paper = papers_where(connection, its)[0]
        changes = changes_of(connection, [row.id for row in paper.versions])
    about = {"paper": paper, "changes": changes, "names": accounts.names(ask.site.doors)}
    shown = {"number": number, "page": page, "boxes": _boxes(query, page), "grid": GRID}
    shown |= {"tiles": tiles, "enlarged": bool(tiles and ask.query.get("enlarged"))}
    sought = {"typed": typed, "hits": hits, "pieces": marked(query, (page and page.text) or "")}
    roles = _roles(ask, found.session)
    step = pending(roles, [paper] if paper.latest.id == found.id else [])
    return show_page(ask, "read", roles, version=found, **about, **shown, **sought, **step)


def original(ask: Ask) -> Response:
    """Hand out the file as it came, once it has been looked through for stamps and viruses."""
    with ask.site.office.connect() as connection:
        found = _asked(connection, ask)
    if found.rendition_state != "ready":
        raise Refused("documents.not_ready")
    return send_file(ask, found.source, found.name)


def _roles(ask: Ask, session: int) -> frozenset[Role]:
    """Search leads to any session; reading there should not wait until it is opened."""
    if session == ask.site.sessions.current():
        return ask.here.roles
    return roles_in(ask, ask.site.sessions.outlines()).get(session, frozenset())


def _asked(connection: Connection, ask: Ask) -> Row[Any]:
    return version_in_office(connection, ask.path["version"], reader_of(ask))


def _pages_with(connection: Connection, rendition: int, query: Query) -> list[int]:
    if not query.phrases:
        return []
    indexed = select(pages.c.number).join(page_terms, page_terms.c.id == pages.c.id)
    having = (page_terms.c.terms.contains(f" {phrase} ") for phrase in query.phrases)
    own = indexed.where(pages.c.rendition == rendition, *having)
    return list(connection.scalars(own.order_by(pages.c.number)))


def _boxes(query: Query, page: Row[Any] | None) -> list[Word]:
    """Return one box for each run of sought words on a line."""
    if page is None or not query.words:
        return []

    def run_of(word: Word) -> tuple[bool, int]:
        return any(sought for _, sought in marked(query, word.text)), word.y

    words = (Word(*word) for paragraph in page.paragraphs for word in paragraph)
    runs = ([*run] for (sought, _), run in groupby(words, run_of) if sought)
    return [_around(run) for run in runs]


def _around(words: list[Word]) -> Word:
    left, right = min(one.x for one in words), max(one.x + one.width for one in words)
    return words[0]._replace(x=left, width=right - left)
