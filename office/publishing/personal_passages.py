"""Finds the passages of a document that give somebody's ID number, phone or illness.

The detector flags more than a clerk can read through in a long paper: every official's name, every
office's phone. So only what points at a private person is kept. A passage is a flagged part with
the words around it.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import accumulate, islice
from typing import Any

from sqlalchemy import Connection, Engine, select

from hub.errors import UserError
from hub.settings import Settings
from office.documents.content import Word
from office.documents.redaction.bars import Bar
from office.documents.redaction.copies import bars_of, copy_of
from office.documents.redaction.tables import public_copies
from office.documents.tables import pages, renditions
from office.privacy.detection import Segment, segments

MOST_PAGES = 5  # of one document; they are enough to decide on it
MOST_PASSAGES = 3  # of one page
NEAR = 120  # letters between an illness and the person who may have it
AROUND = 60  # letters that are shown on each side
_MOBILE = re.compile(r"(?:0|840?)[35789]\d{8}")
_LANDLINE = re.compile(r"(?:0|840?)2\d{8,9}")
_CITIZEN_ID = re.compile(r"0\d{11}")
_DATE = re.compile(r"\d\d[.-]\d\d[.-](19|20)\d\d\b")
_OLD_ID = re.compile(r"(?i)cmnd|cmt\b|chứng minh")
_OF_AN_OFFICE = re.compile(r"(?i)fax|website|văn phòng|nơi nhận|đường dây nóng")
_OF_A_BUSINESS = re.compile(r"(?i)t[àa]i kho[ảa]n|stk|thu[ếe]|@")


def passages_in(text: str) -> list[str]:
    """Return the passages of one page's text."""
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
    figures = re.sub(r"\D", "", part.text)
    around = text[max(start - AROUND, 0) : start + len(part.text) + AROUND]
    if re.search(r"[^\W\d]", part.text):  # it has a label, or is a passport or a plate
        return is_near_a_name or not _OF_A_BUSINESS.search(part.text)
    if _DATE.match(part.text):  # with the hour after it, it is as long as a phone number
        return False
    if _MOBILE.fullmatch(figures) or _CITIZEN_ID.fullmatch(figures):
        return True
    if _LANDLINE.fullmatch(figures):
        return is_near_a_name and not _OF_AN_OFFICE.search(around)
    return len(figures) == 9 and bool(_OLD_ID.search(text))  # any other is a sum or a code


def flagged_pages(connection: Connection, rendition: int) -> list[int]:
    """Return the first pages of a rendition that have a passage. It may read them all."""
    read = _page_texts(connection, rendition)
    return list(islice((number for number, text in read if passages_in(text)), MOST_PAGES))


def passages_on(
    connection: Connection, rendition: int, numbers: Sequence[int] | None = None
) -> dict[str, int]:
    """Return the passages on these pages of a rendition, or on any, each with its page."""
    return _by_passage(_page_texts(connection, rendition, numbers))


def passages_of_file(office: Engine, settings: Settings, digest: str) -> dict[str, int]:
    """Return the passages of a stored PDF, each with its page. Scans are read if OCR is there."""
    from office.documents.redaction.inspection import read_pages  # a hub need not load it

    shown = (renditions.c.pdf == digest) | (public_copies.c.file == digest)
    query = select(renditions.c.id).outerjoin(public_copies).where(shown)
    with office.connect() as connection:
        if rendition := connection.scalar(query.order_by(renditions.c.id.desc()).limit(1)):
            return passages_on(connection, rendition)
    with suppress(UserError):
        read = read_pages(office, settings, digest)
        return _by_passage((number, _text_of(page, ())) for number, page in enumerate(read, 1))
    return {}


def _by_passage(texts: Iterable[tuple[int, str]]) -> dict[str, int]:
    flagged = ((number, found) for number, text in texts if (found := passages_in(text)))
    return {passage: number for number, found in islice(flagged, MOST_PAGES) for passage in found}


def _page_texts(
    connection: Connection, rendition: int, numbers: Sequence[int] | None = None
) -> Iterator[tuple[int, str]]:
    """Yield each page's number with its text, without what is blacked out for the public."""
    bars = bars_of(copy_of(connection, rendition))
    query = select(*pages.c["number", "text"]).filter_by(rendition=rendition)
    query = query if numbers is None else query.where(pages.c.number.in_(numbers))
    barred = select(*pages.c["number", "paragraphs"]).filter_by(rendition=rendition)
    barred = barred.where(pages.c.number.in_({bar.page for bar in bars}))
    words = {row.number: row.paragraphs for row in connection.execute(barred)} if bars else {}
    for number, text in connection.execute(query.order_by(pages.c.number)).all():
        own = [bar for bar in bars if bar.page == number]
        yield number, _text_of(words[number], own) if own else text or ""


def _text_of(paragraphs: Iterable[Iterable[Sequence[Any]]], bars: Sequence[Bar]) -> str:
    words = (Word(*word) for paragraph in paragraphs for word in paragraph)
    return " ".join(word.text for word in words if not any(bar.area.touches(word) for bar in bars))
