"""A sheet as a Word file in the form of Decree 30/2020, to be completed, signed and stamped."""

from __future__ import annotations

import io
from functools import singledispatch
from typing import TYPE_CHECKING, Any

from docx.document import Document as File
from docx.enum.table import WD_TABLE_ALIGNMENT
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.shared import Mm, Pt
from docx.table import Table

from office.kit.letters import tidied
from office.kit.word_page import BODY, HEAD, SIGN_LETTERS, SIGNS, empty_file
from office.session.paper.blocks import CARRIED, EMPTY, TICKED, Facts, Grid, Signatures, Text

if TYPE_CHECKING:
    from docx.table import _Cell, _Row
    from docx.text.paragraph import Paragraph

    from office.session.paper.blocks import Block, Sheet

SMALL, TABLE = Pt(11), Pt(12)
CENTRE, JUSTIFY = WD_ALIGN_PARAGRAPH.CENTER, WD_ALIGN_PARAGRAPH.JUSTIFY
SIGNING_LINES = 4


def as_docx(sheet: Sheet) -> bytes:
    """Return the finished file."""
    file = empty_file(sheet.title, sheet.council, sheet.language, sheet.now)
    _add_letterhead(file, sheet)
    _add_line(file.add_paragraph(), sheet.title, BODY, bold=True, align=CENTRE)
    if sheet.subtitle:
        _add_line(file.add_paragraph(), sheet.subtitle, BODY, bold=True, align=CENTRE)
    for block in sheet.blocks:
        draw(block, file)
    _add_line(file.add_paragraph(), sheet.foot, SMALL, italic=True)
    if sheet.mark:
        _add_line(file.add_paragraph(), sheet.mark, SMALL, bold=True, align=CENTRE)
    written = io.BytesIO()
    file.save(written)
    return written.getvalue()


def _add_letterhead(file: File, sheet: Sheet) -> None:
    """Write council and country side by side, as official papers begin."""
    table = file.add_table(rows=1, cols=2)
    table.alignment = WD_TABLE_ALIGNMENT.CENTER
    left, right = table.rows[0].cells
    left.width, right.width = Mm(70), Mm(95)
    _add_lines(left, ((sheet.council.upper(), True, False), (sheet.session, False, False)))
    country, motto = sheet.state
    _add_lines(right, ((country, True, False), (motto, True, False), (sheet.place, False, True)))
    file.add_paragraph()


def _add_lines(cell: _Cell, said: tuple[tuple[str, bool, bool], ...]) -> None:
    for number, (text, bold, italic) in enumerate(said):
        paragraph = cell.paragraphs[0] if number == 0 else cell.add_paragraph()
        _add_line(paragraph, text, HEAD, bold=bold, italic=italic, align=CENTRE, space=0)


def _add_line(
    paragraph: Paragraph,
    text: str,
    size: Pt,
    *,
    bold: bool = False,
    italic: bool = False,
    align: Any = JUSTIFY,
    space: int = 6,
) -> None:
    for piece in filter(None, SIGNS.split(tidied(text))):
        run = paragraph.add_run(piece)
        run.font.size, run.bold, run.italic = size, bold, italic
        if SIGNS.match(piece):
            run.font.name = SIGN_LETTERS
    paragraph.alignment = align
    paragraph.paragraph_format.space_after = Pt(space)


@singledispatch
def draw(block: Block, file: File) -> None:
    """Add one block at the end of the file."""
    raise TypeError(block)


@draw.register
def _add_text(block: Text, file: File) -> None:
    align = CENTRE if block.middle else JUSTIFY
    _add_line(file.add_paragraph(), block.said, BODY, bold=block.strong, align=align)


@draw.register
def _add_facts(block: Facts, file: File) -> None:
    for label, value in block.rows:
        _add_line(file.add_paragraph(), f"- {label}: {value}", BODY)


@draw.register
def _add_grid(block: Grid, file: File) -> None:
    table = file.add_table(rows=1, cols=len(block.heads))
    table.style, table.alignment = "Table Grid", WD_TABLE_ALIGNMENT.CENTER
    table.autofit = False
    _add_row(table.rows[0].cells, block.heads, block.widths, bold=True)
    # The head of a table that goes on stands on every page.
    repeated = OxmlElement("w:tblHeader")
    table.rows[0]._tr.get_or_add_trPr().append(repeated)
    for row in block.rows:
        _add_row(table.add_row().cells, row, block.widths)
    file.add_paragraph()


def _add_row(
    cells: tuple[_Cell, ...], row: tuple[str, ...], widths: tuple[float, ...], *, bold: bool = False
) -> None:
    scale = 165 / sum(widths)
    for cell, said, width in zip(cells, row, widths, strict=True):
        cell.width = Mm(width * scale)
        shown = {EMPTY: "☐", TICKED: "☒"}.get(said, said)
        align = CENTRE if bold or not any(letter.isalpha() for letter in shown) else None
        _add_line(cell.paragraphs[0], shown, TABLE, bold=bold, align=align, space=0)


@draw.register
def _add_signatures(block: Signatures, file: File) -> None:
    _hold_end(file)
    table = file.add_table(rows=1, cols=len(block.who))
    table.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))
    table.alignment = WD_TABLE_ALIGNMENT.CENTER
    for cell, who in zip(table.rows[0].cells, block.who, strict=True):
        _add_lines(cell, ((who, True, False), (block.how, False, True)))
        for _ in range(SIGNING_LINES):
            cell.add_paragraph()
    for cell, name in zip(table.rows[0].cells, block.names, strict=False):
        _add_line(cell.add_paragraph(), name, HEAD, bold=True, align=CENTRE, space=0)
    _hold(table.rows[0])


def _hold_end(file: File) -> None:
    """Keep the last paragraph, or the last rows, on one page with what follows."""
    for before in reversed(list(file.iter_inner_content())):
        if isinstance(before, Table):
            for row in before.rows[-CARRIED:]:
                _hold(row)
            return
        before.paragraph_format.keep_with_next = True
        if before.text:
            return


def _hold(row: _Row) -> None:
    for cell in row.cells:
        for paragraph in cell.paragraphs:
            paragraph.paragraph_format.keep_with_next = True
