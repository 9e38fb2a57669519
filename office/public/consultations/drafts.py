"""The draft resolutions on which a consultation can be opened, and their text."""

from collections.abc import Sequence

from msgspec.structs import replace
from sqlalchemy import Connection, Engine, select

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.kinds import Mark
from hub.meeting.sitting.closed_business import closed_business, every_period
from hub.settings import Settings
from hub.web.users import OPEN_SECONDS, Site
from office.decisions.record.resolutions.decided import title_in
from office.decisions.record.resolutions.sources import is_in_work
from office.decisions.record.resolutions.text.extraction import extract_draft, read_pages
from office.decisions.record.resolutions.text.fragments import Fragment
from office.kit.database.records import fetch_all
from office.kit.processes import apart
from office.kit.word_text.gaps import PICTURE, gaps_in
from office.public.consultations.queries import MAY_BE_PUBLIC
from office.public.consultations.rules import Part
from office.public.publishing.papers import IS_CLOSED
from office.sessions.documents.access import select_versions
from office.sessions.documents.redaction.remarks import warnings
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import VersionDetails, documents, pages, renditions, versions
from office.sessions.documents.word_files import load_docx
from office.text.official.document import Block, Picture
from office.text.official.files import read_draft
from office.text.official.inline_styles import display_block

MAX_SESSIONS = 4
# Text can be hidden in more ways than our reader knows, so only the pages are sure to lack it.
_LEFT_OUT_BY_READER = ("pipeline.removed_changes", "pipeline.removed_comments")
_DRAFTS = (
    (documents.c.kind == Kind.DRAFT_RESOLUTION) & (renditions.c.state == "ready") & MAY_BE_PUBLIC
)


def on_offer(site: Site, connection: Connection) -> dict[int, VersionDetails]:
    """Return the versions of the drafts of the council's latest sessions, the newest first."""
    schedule = site.sessions.schedule()
    council_sessions = {
        number
        for number, outline in schedule.outlines.items()
        if outline.host is None
        and outline.mark is not Mark.REHEARSAL
        and number not in schedule.deleted
    }
    with_drafts = select(documents.c.session).filter_by(kind=Kind.DRAFT_RESOLUTION).distinct()
    latest = sorted(council_sessions.intersection(connection.scalars(with_drafts)))[-MAX_SESSIONS:]
    query = select_versions(_DRAFTS & ~IS_CLOSED & documents.c.session.in_(latest))
    newest_first = query.order_by(documents.c.id.desc(), versions.c.number.desc())
    drafts = fetch_all(connection, VersionDetails, newest_first)
    return {draft.id: draft for draft in drafts if not is_private(site, draft.session, draft.item)}


def is_private(site: Site, session: int, item: str) -> bool:
    """Say whether an item is closed business, or its session is deleted."""
    if session in site.sessions.schedule().deleted:
        return True
    meeting = site.sessions.meeting(session, OPEN_SECONDS)
    closed = closed_business(meeting, every_period(meeting))
    return item in closed.items or item in closed.on_paper


def title_of(version: VersionDetails) -> str:
    title = title_in(version.title)
    return text("vi", "consultations.draft_title", title=title[:1].lower() + title[1:])


def read_text(office: Engine, settings: Settings, version: VersionDetails) -> list[Fragment]:
    """Return a version's text without letterhead, signature and pictures."""
    with office.connect() as connection:
        if is_in_work(connection, version.rendition):
            raise UserError("documents.not_ready")
        query = select(pages.c.paragraphs).filter_by(rendition=version.rendition)
        printed = connection.scalars(query.order_by(pages.c.number)).all()
    blocks = read_word(office, settings, version) or read_pages(printed)
    if not (fragments := extract_draft(list(map(display_block, blocks)))[1]):
        raise UserError("consultations.no_text")
    return [
        replace(fragment, block=Picture(b"", fragment.text))
        if isinstance(fragment.block, Picture)
        else fragment
        for fragment in fragments
    ]


def read_word(office: Engine, settings: Settings, version: VersionDetails) -> list[Block]:
    """Return the body of a version's Word file; nothing if its pages must be read instead."""
    may_leak = any(remark.key not in _LEFT_OUT_BY_READER for remark in warnings(version.remarks))
    if may_leak or not version.source:
        return []
    if not (docx := load_docx(office, settings, version.source)):
        return []
    try:
        return apart(tuple[list[Block], list[Block]], read_draft, docx)[0]
    except UserError as error:
        if error.reason == "files.makers_busy":
            raise
        return []  # only LibreOffice can open it


def gaps_of(parts: Sequence[Part]) -> list[tuple[int, Part, str]]:
    """Return the pictures, equations and the like that were not carried over from the file.

    Each is a tuple of its part's number, the part, and the note that stands in its place.
    """
    return [
        (number, part, gap)
        for number, part in enumerate(parts, 1)
        for block, line in zip(part.blocks, part.lines, strict=True)
        for gap in ([PICTURE] if isinstance(block, Picture) else gaps_in(line))
    ]
