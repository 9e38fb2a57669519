"""A table as a workbook or a document. Slow to load and to run: for jobs and child processes."""

from __future__ import annotations

import io
from copy import deepcopy
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

import docx
from docx.enum.section import WD_ORIENT
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt
from openpyxl import Workbook
from openpyxl.cell import WriteOnlyCell
from openpyxl.styles import Alignment, Font

from office.kit.letters import tidied
from office.kit.tables.cells import written
from office.kit.tables.grid import letter

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from docx.document import Document
    from docx.oxml.text.run import CT_R
    from docx.table import Table
    from openpyxl.cell import Cell
    from openpyxl.worksheet._write_only import WriteOnlyWorksheet


@dataclass(frozen=True)
class Marked:
    """Text in pieces; a document strikes out or underlines those that are flagged."""

    pieces: Sequence[tuple[str, bool]]
    struck: bool


Value = str | int | date | Marked | None
PRINTED_MM = 262  # of A4 lying, between the margins
_WRAPPED = Alignment(vertical="top", wrap_text=True)


@dataclass(frozen=True)
class Export:
    """`note` stands under the title: when the table was made, and with which filters."""

    title: str
    note: str
    headings: Sequence[str]
    rows: Sequence[Sequence[Value]]

    def widths(self) -> list[int]:
        """Return the width of each column in letters."""
        columns = zip(self.headings, *self.rows[:200], strict=True)
        return [4 + min(32, max(len(_text(it)) for it in column)) for column in columns]


def as_xlsx(export: Export) -> bytes:
    return as_sheets({"Sheet1": export})


def as_sheets(exports: Mapping[str, Export]) -> bytes:
    """Return one workbook with a sheet of each name."""
    book = Workbook(write_only=True)
    for name, export in exports.items():
        _add_sheet(book, name, export)
    book.save(made := io.BytesIO())
    return made.getvalue()


def _add_sheet(book: Workbook, name: str, export: Export) -> None:
    sheet = book.create_sheet(name)
    for at, width in enumerate(export.widths()):
        sheet.column_dimensions[letter(at)].width = width
    sheet.freeze_panes, sheet.print_title_rows = "A4", "3:3"
    sheet.auto_filter.ref = f"A3:{letter(len(export.headings) - 1)}{len(export.rows) + 3}"
    sheet.page_setup.orientation, sheet.page_setup.fitToHeight = "landscape", 0
    sheet.sheet_properties.pageSetUpPr.fitToPage = True
    for line in ([export.title], [export.note], export.headings):
        sheet.append([_cell(sheet, it, heading=True) for it in line])
    for row in export.rows:
        sheet.append([_cell(sheet, it) for it in row])


def _cell(sheet: WriteOnlyWorksheet, value: Value, *, heading: bool = False) -> Cell:
    cell = WriteOnlyCell(sheet)
    value = _text(value) if isinstance(value, Marked) else value
    cell.value = tidied(value) if isinstance(value, str) else value
    if isinstance(value, str):  # also one that begins with `=`, and after it is edited
        cell.data_type, cell.number_format = "s", "@"
    elif isinstance(value, date):
        cell.number_format = "dd/mm/yyyy"
    if heading:
        cell.font = Font(name="Calibri", size=11, bold=True)
    else:
        cell.alignment = _WRAPPED
    return cell


def as_docx(export: Export) -> bytes:
    document = _landscape(export.title)
    for line, bold in ((export.title.upper(), True), (export.note, False)):
        paragraph = document.add_paragraph()
        paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
        paragraph.add_run(tidied(line)).bold = bold
    table = _headed(document, export)
    # Copying one row takes a fraction of the time that `add_row` and its cells do.
    pattern = table.rows[1]._tr
    for row in export.rows:
        pattern.addprevious(copy := deepcopy(pattern))
        for run, value in zip(list(copy.iter(qn("w:r"))), row, strict=True):
            _fill(run, value)
    table._tbl.remove(pattern)
    document.save(made := io.BytesIO())
    return made.getvalue()


def _fill(run: CT_R, value: Value) -> None:
    if not isinstance(value, Marked):
        run.text = _text(value)
        return
    for words, flagged in value.pieces:
        run.addprevious(piece := deepcopy(run))
        piece.text = "".join(filter(str.isprintable, words))
        if flagged:
            mark = ("w:strike", "true") if value.struck else ("w:u", "single")
            piece.get_or_add_rPr().append(OxmlElement(mark[0], {qn("w:val"): mark[1]}))


def _landscape(title: str) -> Document:
    document = docx.Document()
    about, page = document.core_properties, document.sections[0]
    about.title, about.author, about.comments = title, "", ""
    page.orientation, page.page_width, page.page_height = WD_ORIENT.LANDSCAPE, Mm(297), Mm(210)
    page.left_margin = page.top_margin = page.bottom_margin = Mm(20)
    page.right_margin = Mm(15)
    font = document.styles["Normal"].font
    font.name, font.size = "Times New Roman", Pt(11)
    return document


def _headed(document: Document, export: Export) -> Table:
    """Add a table with headings that every page repeats, and one empty row."""
    table: Table = document.add_table(2, len(export.headings), "Table Grid")
    table.autofit = False
    widths = [width**0.7 for width in export.widths()]  # long texts can wrap, dates can't
    for column, heading, width in zip(table.columns, export.headings, widths, strict=True):
        head, body = column.cells
        column.width = head.width = body.width = Mm(PRINTED_MM * width / sum(widths))
        head.paragraphs[0].add_run(heading).bold = True
        body.paragraphs[0].add_run()
    for row, kind in zip(table.rows, ("w:tblHeader", "w:cantSplit"), strict=True):
        row._tr.get_or_add_trPr().append(OxmlElement(kind))
    return table


def _text(value: Value) -> str:
    if isinstance(value, Marked):
        value = "".join(words for words, _ in value.pieces)
    return tidied(value) if isinstance(value, str) else written(value)
