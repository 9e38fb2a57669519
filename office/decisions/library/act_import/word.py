"""Reads a DOCX without LibreOffice. It runs in a child process."""

import re
from collections.abc import Iterator
from io import BytesIO
from itertools import chain
from zipfile import ZipFile

from msgspec import Struct

from hub.errors import UserError
from office.text.official.document import Block, Paragraph, Table

# Typists lay out the letterhead and the signature with tables, and sometimes the whole act.
_LAYOUT = re.compile(r"^(CỘNG H|Số ?:|Nơi nhận|Điều 1\.)", re.MULTILINE)


class WordText(Struct, frozen=True):
    paragraphs: list[str]
    stamped: bool
    has_pictures: bool
    doubtful: bool  # the stamp may be an ordinary word


def read_word(docx: bytes) -> WordText | None:
    """Read a Word file's text.

    Return None for a file without text, or one that only LibreOffice can open.
    """
    from office.sessions.documents.compare.docx_text import read_docx_text
    from office.sessions.documents.rendering.stamps import has_stamp_in_text, has_sure_stamp_in_text
    from office.sessions.documents.rendering.word_stamps import (
        has_secret_watermark,
        has_stamp_in_capitals,
    )
    from office.text.official.word.reader import Reader, read_with

    if (text := read_docx_text(docx)) is None:
        return None
    try:
        _, blocks = read_with(docx, lambda package: Reader(package).body_and_whole())
        stamped = has_stamp_in_text([*chain(*text)]) or read_with(docx, has_stamp_in_capitals)
        is_sure = stamped and (
            any(map(has_sure_stamp_in_text, text))
            or read_with(docx, lambda package: has_stamp_in_capitals(package, sure=True))
        )
    except UserError:
        return None
    with ZipFile(BytesIO(docx)) as package:
        has_pictures = any("media/" in name for name in package.namelist())
    is_sure = is_sure or has_secret_watermark(BytesIO(docx), "docx")
    return WordText(
        [*chain(*map(_lines, blocks))], stamped or is_sure, has_pictures, stamped and not is_sure
    )


def _lines(block: Block) -> Iterator[str]:
    """Yield a block's lines. A table's rows get bars, unless the table only lays out text."""
    if isinstance(block, Paragraph):
        yield from block.text.splitlines()
    elif isinstance(block, Table):
        rows = [row for row in (block.heads, *block.rows) if any(row)]
        cells = "\n".join(chain(*rows))
        if _LAYOUT.search(cells):
            yield from cells.splitlines()
        else:
            yield from (f"| {' | '.join(row)} |".replace("\n", " ") for row in rows)
