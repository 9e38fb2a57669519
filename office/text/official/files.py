"""Writes an official paper as PDF or DOCX, and reads Word files back.

Each function imports its library only when called, since `make_file` runs it in a child process.
"""

from office.kit.processes import apart
from office.text.official.document import MAKER, Block, Official, ReturnedBody
from office.text.official.texts import place_of

__all__ = [
    "MAKERS",
    "official_docx",
    "official_pdf",
    "place_of",
    "read_blocks",
    "read_draft",
    "read_returned",
]


def official_pdf(official: Official) -> bytes:
    """Return PDF/A-1b with an empty field for each signer and for number, date and seal."""
    from office.text.official.pdf.paper import as_pdf

    return as_pdf(official)


def is_own_pdf(content: bytes) -> bool:
    """Return whether `official_pdf` made a file, so that it cannot be a scan."""
    return f"<xmp:CreatorTool>{MAKER}<".encode() in content


def official_docx(official: Official) -> bytes:
    from office.text.official.word.writer import as_docx

    return as_docx(official)


MAKERS = {"pdf": official_pdf, "docx": official_docx}


def read_blocks(docx: bytes) -> list[Block]:
    """Return the body with tracked changes accepted, or raise `UserError`. No key comes twice.

    The annexes of our own files are left out; those of other files are part of the body.
    """
    from office.text.official.word.reader import blocks_in

    return blocks_in(docx)


def read_draft(docx: bytes) -> tuple[list[Block], list[Block]]:
    """Return a Word file's body with every annex, and all its blocks including the form."""
    from office.text.official.word.reader import Reader, read_with

    return read_with(docx, lambda package: Reader(package).body_and_whole())


def read_returned(docx: bytes) -> ReturnedBody:
    """Read an edited file of ours with its formatting.

    It runs in a child process, so a page's handler may call it.
    """
    return apart(ReturnedBody, _returned, docx)


def _returned(docx: bytes) -> ReturnedBody:
    from office.text.official.word.round_trip import returned_in

    return returned_in(docx)
