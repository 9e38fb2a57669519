"""Puts together an item's brief for one reader. Rights are checked on every request."""

import re
from collections.abc import Collection

from msgspec.structs import replace
from sqlalchemy import Connection, or_, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.home.item_briefs.extracts import load_versions, request_extracts
from office.home.item_briefs.quoted_parts import ItemDocuments
from office.home.item_briefs.records import Place, record_parts
from office.home.item_briefs.shapes import Brief, Entry, Part, PartName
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

    A preview keeps the hidden entries. A brief `for_all` quotes only what every reader may read.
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
        quoted = ItemDocuments(
            request, connection, load_versions(connection, allowed & filed), language
        )
        parts = list(quoted.parts())
        if request.user.roles_in(places[0][0]) & (MEMBERS | KEEPERS):
            parts += record_parts(request, connection, places, language)
        hidden = _hidden_keys(connection, places)
    if quoted.unprepared:
        request_extracts(request.site.office, quoted.unprepared)
    parts.sort(key=lambda part: list(PartName).index(part.name))
    finished = (_finish(part, hidden, language, preview=preview) for part in parts)
    found = [part for part in finished if part.lines]
    return Brief(item=item, parts=found, preparing=bool(quoted.unprepared))


def open_places(connection: Connection, reader: Reader, item: str) -> list[Place]:
    """Return the places whose documents go into an item's brief, the item's own first.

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
    """Remove a part's hidden entries, or only mark them in a preview, and note how many were
    selected.
    """
    entries = [replace(entry, hidden=entry.key in hidden) for entry in part.lines]
    count = sum(entry.quoted and not entry.hidden for entry in entries)
    notes = part.notes
    if count and (part.name is PartName.DECISIONS or count < part.total):
        key = f"item_briefs.selected_{part.name}"
        notes = [text(language, key, count=count, total=part.total), *notes]
    if preview:
        return replace(part, lines=entries, notes=notes, shown=len(entries))
    entries = _without_repeated_leads([entry for entry in entries if not entry.hidden])
    return replace(part, lines=entries, notes=notes)


def _without_repeated_leads(entries: list[Entry]) -> list[Entry]:
    """Leave out the headings that an entry shares with the one above it, unless they negate it."""
    result, above = [], list[str]()
    for entry in entries:
        shared = 0
        while shared < min(len(above), len(entry.lead)) and above[shared] == entry.lead[shared]:
            shared += 1
        if shared == len(entry.lead) < len(above):
            shared -= 1  # else it would seem to stand under the deeper heading
        lead = [
            heading
            for at, heading in enumerate(entry.lead)
            if at >= shared or _NEGATES.search(heading)
        ]
        result.append(replace(entry, lead=lead))
        above = entry.lead
    return result
