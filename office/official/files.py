"""An official paper as a file, and back. Each function loads its own library: see `make_file`."""

from __future__ import annotations

from msgspec import Struct, msgpack

from hub.meeting.base import Refused
from office.kit.makers import make_file
from office.official.document import Block, Official
from office.official.wording import place_of

__all__ = ["official_docx", "official_pdf", "place_of", "read_blocks", "read_blocks_apart"]


def official_pdf(official: Official) -> bytes:
    """Return PDF/A-1b with an empty field for each signer and for number, date and seal."""
    from office.official.pdf.paper import as_pdf

    return as_pdf(official)


def official_docx(official: Official) -> bytes:
    from office.official.word.writing import as_docx

    return as_docx(official)


def read_blocks(docx: bytes) -> list[Block]:
    """Return the body with tracked changes accepted, or raise `Refused`. No key comes twice.

    The annexes of our own files are left out; those of other files are part of the body.
    """
    from office.official.word.reading import blocks_in

    return blocks_in(docx)


class _Read(Struct):
    blocks: list[Block]
    reason: str = ""
    values: dict[str, str | int] = {}


def read_blocks_apart(docx: bytes) -> list[Block]:
    """Do `read_blocks` in a child process, as a page must."""
    read = msgpack.decode(make_file(_packed, docx), type=_Read)
    if read.reason:
        raise Refused(read.reason, **read.values)
    return read.blocks


def _packed(docx: bytes) -> bytes:
    try:
        return msgpack.encode(_Read(read_blocks(docx)))
    except Refused as refusal:
        return msgpack.encode(_Read([], refusal.reason, refusal.values))
