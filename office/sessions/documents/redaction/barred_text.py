"""Reads a document's text without what is blacked out for the public."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from sqlalchemy import Connection, select

from office.sessions.documents.content import Word
from office.sessions.documents.redaction.bars import Bar
from office.sessions.documents.redaction.copies import bars_of, copy_of
from office.sessions.documents.tables import pages


def page_texts(
    connection: Connection, rendition: int, numbers: Sequence[int] | None = None
) -> Iterator[tuple[int, str]]:
    bars = bars_of(copy_of(connection, rendition))
    query = select(*pages.c["number", "text"]).filter_by(rendition=rendition)
    query = query if numbers is None else query.where(pages.c.number.in_(numbers))
    barred = select(*pages.c["number", "paragraphs"]).filter_by(rendition=rendition)
    barred = barred.where(pages.c.number.in_({bar.page for bar in bars}))
    words = {row.number: row.paragraphs for row in connection.execute(barred)} if bars else {}
    for number, text in connection.execute(query.order_by(pages.c.number)).all():
        own = [bar for bar in bars if bar.page == number]
        yield number, text_outside(words[number], own) if own else text or ""


def text_outside(paragraphs: Iterable[Iterable[Sequence[Any]]], bars: Sequence[Bar]) -> str:
    words = (Word(*word) for paragraph in paragraphs for word in paragraph)
    return " ".join(word.text for word in words if not any(bar.area.touches(word) for bar in bars))
