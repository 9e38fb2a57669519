"""Finds the passages of a document that give somebody's ID number, phone or illness.

The detector flags more than a clerk can read through in a long paper: every official's name, every
office's phone. So only what points at a private person is kept.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from itertools import accumulate, islice

from sqlalchemy import Connection, Engine, select

from hub.errors import UserError
from hub.settings import Settings
from office.sessions.documents.redaction.barred_text import page_texts, text_outside
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.tables import renditions
from office.text.privacy.detection import Segment, segments
from office.text.privacy.private_details import AROUND, NEAR, is_private_number

MOST_PAGES = 5  # of one document; they are enough to decide on it
MOST_PASSAGES = 3  # of one page


def passages_in(text: str) -> list[str]:
    parts = segments(" ".join(text.split()))
    whole = "".join(part.text for part in parts)
    starts = accumulate((len(part.text) for part in parts), initial=0)
    flagged = [(start, part) for start, part in zip(starts, parts, strict=False) if part.kind]
    people = [(at, at + len(part.text)) for at, part in flagged if part.kind == "name"]
    found, done = [], 0
    for start, part in flagged:
        end = start + len(part.text)
        near = [span for span in people if span[0] - NEAR < end and start < span[1] + NEAR]
        if start >= done and _is_private(part, whole, start, is_near_a_name=bool(near)):
            first, last = near[0] if near else (start, end)
            begin = whole.rfind(" ", 0, max(min(first, start) - AROUND, 0)) + 1
            done = f"{whole} ".find(" ", min(max(last, end) + AROUND, len(whole)))
            found.append(whole[begin:done])
    return found[:MOST_PASSAGES]


def _is_private(part: Segment, text: str, start: int, *, is_near_a_name: bool) -> bool:
    """Return whether a flagged part of a page's text may be a private person's."""
    if part.kind != "number":
        return part.kind == "health" and is_near_a_name
    return is_private_number(part.text, text, start, is_near_a_name=is_near_a_name)


def flagged_pages(connection: Connection, rendition: int) -> list[int]:
    """Return the first pages of a rendition that have a passage. It may read them all."""
    read = page_texts(connection, rendition)
    return list(islice((number for number, text in read if passages_in(text)), MOST_PAGES))


def passages_on(
    connection: Connection, rendition: int, numbers: Sequence[int] | None = None
) -> dict[str, int]:
    """Return the passages on these pages of a rendition, or on any, each with its page."""
    return _by_passage(page_texts(connection, rendition, numbers))


def passages_of_file(office: Engine, settings: Settings, digest: str) -> dict[str, int]:
    """Return the passages of a stored PDF, each with its page. Scans are read if OCR is there."""
    from office.sessions.documents.redaction.inspection import read_pages  # a hub need not load it

    shown = (renditions.c.pdf == digest) | (public_copies.c.file == digest)
    query = select(renditions.c.id).outerjoin(public_copies).where(shown)
    with office.connect() as connection:
        if rendition := connection.scalar(query.order_by(renditions.c.id.desc()).limit(1)):
            return passages_on(connection, rendition)
    with suppress(UserError):
        read = read_pages(office, settings, digest)
        return _by_passage((number, text_outside(page, ())) for number, page in enumerate(read, 1))
    return {}


def _by_passage(texts: Iterable[tuple[int, str]]) -> dict[str, int]:
    flagged = ((number, found) for number, text in texts if (found := passages_in(text)))
    return {passage: number for number, found in islice(flagged, MOST_PAGES) for passage in found}
