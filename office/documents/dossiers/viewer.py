"""A version as the office reads it: a page at a time, with the sought words boxed."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth import accounts
from hub.auth.rights import LEADING
from hub.auth.service import Door
from hub.errors import NotFound, UserError
from hub.meeting.sitting.schedule import Timing
from office.documents.access import KEEPERS, findable, reader_of, version_in_office
from office.documents.compare.summary import changes_of
from office.documents.content import GRID, Word
from office.documents.dossiers.context import next_step_context, render_page
from office.documents.dossiers.folders import Paper, folders_of, papers_in, papers_where
from office.documents.fulltext.tables import page_terms
from office.documents.page_tiles import tile_grids
from office.documents.tables import pages, versions
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.roles import RECORD_KEEPERS
from office.kit.search.rules import Query, clean_query, highlight, parse
from office.session.access import get_session_by_number

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest


def read(request: PageRequest) -> Response:
    """Show the page of `?page=`, or else the first that has the words of `?q=`."""
    raw_value = clean_query(request.query.get("q", ""))
    query = parse(raw_value)
    with request.site.office.connect() as connection:
        row = _get_version(connection, request)
        hits = _pages_with(connection, row.rendition, query)
        wanted = parse_id(request.query.get("page", "").strip()) or next(iter(hits), 1)
        number = max(1, min(wanted, row.pages))
        own = select(pages).filter_by(rendition=row.rendition, number=number)
        page = connection.execute(own).first()
        tiles = tile_grids(connection, row.rendition).get(number)
        paper = _get_paper(connection, request, row)
        changes = changes_of(connection, [row.id for row in paper.versions])
    about = {"paper": paper, "changes": changes, "names": accounts.names(request.site.auth)}
    about["sections"] = load_sections(request, Slot.VERSION, f"version:{row.id}")
    shown = {"number": number, "page": page, "boxes": _boxes(query, page), "grid": GRID}
    shown |= {"tiles": tiles, "enlarged": bool(tiles and request.query.get("enlarged"))}
    sought = {
        "typed": raw_value,
        "hits": hits,
        "pieces": highlight(query, (page and page.text) or ""),
    }
    roles = request.user.roles_in(row.session)
    is_private = row.session in request.site.sessions.schedule().private
    about["may_redact"] = RECORD_KEEPERS & (roles if is_private else roles | request.user.roles)
    step = next_step_context(roles, [paper] if paper.latest.id == row.id else [])
    return render_page(request, "read", roles, version=row, **about, **shown, **sought, **step)


def original(request: PageRequest) -> Response:
    """Hand out the file as it came, once it has been looked through for stamps and viruses."""
    with request.site.office.connect() as connection:
        row = _get_version(connection, request)
    if row.rendition_state != "ready":
        raise UserError("documents.not_ready")
    return send_file(request, row.source, row.name)


def _get_version(connection: Connection, request: PageRequest) -> Row[Any]:
    row = version_in_office(connection, request.path["version"], reader_of(request))
    if request.session.door is Door.SEAT and not request.user.roles_in(row.session) & LEADING:
        raise NotFound
    return row


def _get_paper(connection: Connection, request: PageRequest, row: Row[Any]) -> Paper:
    """Load its whole session only if the paper may have left delegates out."""
    schedule = request.site.sessions.schedule()
    is_ahead = schedule.timing.get(row.session, Timing.CLOSED) is not Timing.CLOSED
    keeps = row.session not in schedule.private and request.user.roles_in(row.session) & KEEPERS
    if is_ahead and keeps and not row.to_all:
        folders = folders_of(connection, request, get_session_by_number(request, row.session))
        return next(paper for paper in papers_in(folders) if paper.latest.document == row.document)
    its = findable(reader_of(request)) & (versions.c.document == row.document)
    return papers_where(connection, its)[0]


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
        return any(sought for _, sought in highlight(query, word.text)), word.y

    words = (Word(*word) for paragraph in page.paragraphs for word in paragraph)
    runs = ([*run] for (sought, _), run in groupby(words, run_of) if sought)
    return [_around(run) for run in runs]


def _around(words: list[Word]) -> Word:
    left, right = min(word.x for word in words), max(word.x + word.width for word in words)
    return words[0]._replace(x=left, width=right - left)
