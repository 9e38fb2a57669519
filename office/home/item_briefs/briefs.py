"""Puts together an item's brief for one reader. Rights are checked on every request."""

import re
from collections.abc import Collection

from msgspec.structs import replace
from sqlalchemy import Connection, or_, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.home.item_briefs.extracts import load_versions, request_extracts
from office.home.item_briefs.papers import ItemPapers
from office.home.item_briefs.records import Place, record_parts
from office.home.item_briefs.shapes import Brief, Line, Part, PartName
from office.home.item_briefs.tables import hidden_lines
from office.sessions.documents.access import (
    KEEPERS,
    MEMBERS,
    Reader,
    readable,
    readable_in_meeting,
    reader_of,
)
from office.sessions.documents.appraised import appraised_items
from office.sessions.documents.closed import is_stored_as_closed
from office.sessions.documents.tables import documents, paper_items

_NEGATES = re.compile(r"(?i)\b(?:không|chưa|trừ|miễn|cấm|bỏ|hết hiệu lực|dừng|chấm dứt)\b")


def load_brief(
    request: PageRequest, item: str, language: str, *, preview: bool = False, for_all: bool = False
) -> Brief:
    """Return the brief of an item in the request's session.

    A preview keeps the hidden lines. A brief `for_all` quotes only what every reader may read.
    """
    reader = reader_of(request)
    with request.site.office.connect() as connection:
        places = open_places(connection, reader, item)
        if not places:
            return Brief(item=item, parts=[])
        filed = or_(
            *((documents.c.session == at) & (documents.c.item == key) for at, key in places)
        )
        # In the council's session a committee's members have the same texts as everybody else.
        allowed = readable_in_meeting(reader) if len(places) > 1 else readable(reader)
        if for_all:
            allowed &= documents.c.to_all & ~is_stored_as_closed()
        papers = ItemPapers(
            request, connection, load_versions(connection, allowed & filed), language
        )
        parts = list(papers.parts())
        if request.user.roles_in(places[0][0]) & (MEMBERS | KEEPERS):
            parts += record_parts(request, connection, places, language)
        hidden = _hidden_keys(connection, places)
    if papers.unprepared:
        request_extracts(request.site.office, papers.unprepared)
    parts.sort(key=lambda part: list(PartName).index(part.name))
    finished = (_finish(part, hidden, language, preview=preview) for part in parts)
    found = [part for part in finished if part.lines]
    return Brief(item=item, parts=found, preparing=bool(papers.unprepared))


def open_places(connection: Connection, reader: Reader, item: str) -> list[Place]:
    """Return the places whose papers go into an item's brief, the item's own first.

    In a committee's meeting, the council's items that it appraises follow. Secret items and
    closed business are left out; if the item itself is one, the list is empty.
    """
    session = reader.session
    if session is None or session in reader.deleted or not item:
        return []
    appraised = appraised_items(connection, session) if session in reader.private else {}
    places = [
        (session, item),
        *(place for place, appraising in appraised.items() if appraising == item),
    ]
    secret = select(paper_items.c.session, paper_items.c.item).where(
        paper_items.c.session.in_([at for at, _ in places])
    )
    withheld = set(map(tuple, connection.execute(secret)))
    for at, closed in reader.closed.items():
        withheld.update((at, key) for key in (*closed.on_paper, *closed.items))
    return [] if places[0] in withheld else [place for place in places if place not in withheld]


def _hidden_keys(connection: Connection, places: Collection[Place]) -> set[str]:
    hidden = hidden_lines.c
    here = or_(*((hidden.session == session) & (hidden.item == item) for session, item in places))
    return set(connection.scalars(select(hidden.line).where(here)))


def _finish(part: Part, hidden: set[str], language: str, *, preview: bool) -> Part:
    """Remove a part's hidden lines, or only mark them in a preview, and note how many were
    selected.
    """
    lines = [replace(line, hidden=line.key in hidden) for line in part.lines]
    count = sum(line.quoted and not line.hidden for line in lines)
    notes = part.notes
    if count and (part.name is PartName.DECISIONS or count < part.total):
        key = f"item_briefs.selected_{part.name}"
        notes = [text(language, key, count=count, total=part.total), *notes]
    if preview:
        return replace(part, lines=lines, notes=notes, shown=len(lines))
    lines = _without_repeated_leads([line for line in lines if not line.hidden])
    return replace(part, lines=lines, notes=notes)


def _without_repeated_leads(lines: list[Line]) -> list[Line]:
    """Leave out the headings that a line shares with the one above it, unless they negate it."""
    result, above = [], list[str]()
    for line in lines:
        shared = 0
        while shared < min(len(above), len(line.lead)) and above[shared] == line.lead[shared]:
            shared += 1
        if shared == len(line.lead) < len(above):
            shared -= 1  # else it would seem to stand under the deeper heading
        lead = [
            heading
            for at, heading in enumerate(line.lead)
            if at >= shared or _NEGATES.search(heading)
        ]
        result.append(replace(line, lead=lead))
        above = line.lead
    return result
