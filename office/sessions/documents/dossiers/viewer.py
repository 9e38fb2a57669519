"""Shows a version in the office, one page at a time, with boxes around the searched words."""

from itertools import groupby

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.auth.rights import LEADING
from hub.auth.service import Door
from hub.errors import NotFound, UserError
from hub.meeting.sitting.schedule import Timing
from hub.web.requests import PageRequest
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.roles import RECORD_KEEPERS
from office.kit.search.rules import Query, clean_query, highlight, parse
from office.sessions.documents.access import KEEPERS, findable, reader_of, version_in_office
from office.sessions.documents.compare.summary import changes_of
from office.sessions.documents.content import GRID, Word
from office.sessions.documents.dossiers.context import next_step_context, render_page
from office.sessions.documents.dossiers.folders import (
    FiledDocument,
    documents_in,
    documents_where,
    folders_of,
)
from office.sessions.documents.fulltext.tables import page_terms
from office.sessions.documents.page_tiles import tile_grids
from office.sessions.documents.queries import find_page
from office.sessions.documents.tables import (
    RenditionPage,
    VersionDetails,
    VersionWithOutline,
    pages,
    versions,
)
from office.sessions.session.access import get_session_by_number


def read(request: PageRequest) -> Response:
    """Show the page of `?page=`, or else the first that has the words of `?q=`."""
    raw_value = clean_query(request.query.get("q", ""))
    query = parse(raw_value)
    version = _get_version(request)
    hits = _pages_with(request.db, version.rendition, query)
    wanted = parse_id(request.query.get("page", "").strip()) or next(iter(hits), 1)
    number = max(1, min(wanted, version.pages))
    page = find_page(request.db, version.rendition, number)
    tiles = tile_grids(request.db, version.rendition).get(number)
    document = _get_document(request, version)
    changes = changes_of(request.db, [version.id for version in document.versions])
    about = {"document": document, "changes": changes, "names": accounts.names(request.site.auth)}
    about["sections"] = load_sections(request, Slot.VERSION, f"version:{version.id}")
    shown: dict[str, object] = {
        "number": number,
        "page": page,
        "boxes": _boxes(query, page),
        "grid": GRID,
    }
    shown |= {"tiles": tiles, "enlarged": bool(tiles and request.query.get("enlarged"))}
    sought = {
        "typed": raw_value,
        "hits": hits,
        "pieces": highlight(query, (page and page.text) or ""),
    }
    roles = request.user.roles_in(version.session)
    is_private = version.session in request.site.sessions.schedule().private
    counted_roles = roles if is_private else roles | request.user.roles
    about["may_redact"] = RECORD_KEEPERS & counted_roles
    step = next_step_context(roles, [document] if document.latest.id == version.id else [])
    return render_page(request, "read", roles, version=version, **about, **shown, **sought, **step)


def original(request: PageRequest) -> Response:
    """Send the original file, once it has been checked for secrecy stamps and viruses."""
    version = _get_version(request)
    if version.rendition_state != "ready":
        raise UserError("documents.not_ready")
    assert version.source is not None  # a ready rendition has its original
    return send_file(request, version.source, version.name)


def _get_version(request: PageRequest) -> VersionWithOutline:
    """Return the version in the address. From a tablet, only leading roles may see it here."""
    version = version_in_office(request.db, request.path["version"], reader_of(request))
    if request.session.door is Door.SEAT and not request.user.roles_in(version.session) & LEADING:
        raise NotFound
    return version


def _get_document(request: PageRequest, version: VersionDetails) -> FiledDocument:
    """Return a version's document, with all its versions that the user may see.

    For an organizer of a session that has not closed, a restricted document also says how many
    delegates it leaves out. That loads the whole session.
    """
    schedule = request.site.sessions.schedule()
    is_ahead = schedule.timing.get(version.session, Timing.CLOSED) is not Timing.CLOSED
    is_organizer = (
        version.session not in schedule.private and request.user.roles_in(version.session) & KEEPERS
    )
    if is_ahead and is_organizer and not version.to_all:
        folders = folders_of(request.db, request, get_session_by_number(request, version.session))
        return next(
            document
            for document in documents_in(folders)
            if document.latest.document == version.document
        )
    visible = findable(reader_of(request)) & (versions.c.document == version.document)
    return documents_where(request.db, visible)[0]


def _pages_with(connection: Connection, rendition: int, query: Query) -> list[int]:
    if not query.phrases:
        return []
    indexed = select(pages.c.number).join(page_terms, page_terms.c.id == pages.c.id)
    having = (page_terms.c.terms.contains(f" {phrase} ") for phrase in query.phrases)
    matching = indexed.where(pages.c.rendition == rendition, *having)
    return list(connection.scalars(matching.order_by(pages.c.number)))


def _boxes(query: Query, page: RenditionPage | None) -> list[Word]:
    if page is None or not query.words:
        return []

    def run_of(word: Word) -> tuple[bool, int]:
        return any(sought for _, sought in highlight(query, word.text)), word.y

    words = (Word(*word) for paragraph in page.paragraphs for word in paragraph)
    runs = ([*run] for (sought, _), run in groupby(words, run_of) if sought)
    return [_widen_over(run) for run in runs]


def _widen_over(words: list[Word]) -> Word:
    left, right = min(word.x for word in words), max(word.x + word.width for word in words)
    return words[0]._replace(x=left, width=right - left)
