"""Checksums of a paper's parts that stay the same on the way through Word or LibreOffice.

A checksum is called a mark here. Comparing them shows which parts were edited.
"""

from collections.abc import Iterable

from office.kit.fingerprints import fingerprint_of
from office.kit.fonts import clean_for_print
from office.text.official.addressees import SALUTATION, addressees_in
from office.text.official.document import Block, Paragraph, Picture
from office.text.official.inline_styles import (
    cells_of,
    display_block,
    implied_format,
    refit_runs,
    runs_of,
)


def plain_text(block: Block) -> str:
    """Return a block's words. A table has a line for each row, with bars between its cells."""
    block = display_block(block)
    if isinstance(block, Picture):
        return f"[{_spaced(block.description)}]"
    if isinstance(block, Paragraph):
        names = addressees_in(block)
        return _spaced(f"{SALUTATION} {'; '.join(names)}" if names else block.text)
    rows = (" | ".join(_spaced(cell.text) for cell in row) for row in cells_of(block))
    return "\n".join(rows)


def text_mark(block: Block) -> str:
    return fingerprint_of(plain_text(block))[:10]


def format_mark(block: Block) -> str:
    block = display_block(block)
    value: object
    if isinstance(block, Picture):
        value = block.png
    elif isinstance(block, Paragraph):
        runs = refit_runs(runs_of(block), _spaced(block.text), implied_format(block.style))
        value = "" if addressees_in(block) else (block.style, runs)
    else:
        value = [
            (cell.column, cell.width, cell.height, refit_runs(cell.runs, _spaced(cell.text)))
            for row in cells_of(block)
            for cell in row
        ]
    return fingerprint_of(value)[:6]


def letters_mark(texts: Iterable[str]) -> str:
    letters = filter(str.isalnum, clean_for_print("".join(texts)).casefold())
    return fingerprint_of("".join(letters))[:10]


def _spaced(text: str) -> str:
    return " ".join(clean_for_print(text).split())
