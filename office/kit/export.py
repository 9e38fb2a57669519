"""Export a table as XLSX or DOCX. Slow to import and run: use it in jobs and child processes."""

import io
from collections.abc import Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass
from datetime import date

import docx
from docx.document import Document
from docx.enum.section import WD_ORIENT
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.oxml.text.run import CT_R
from docx.shared import Mm, Pt
from docx.table import Table
from openpyxl import Workbook
from openpyxl.cell import Cell, WriteOnlyCell
from openpyxl.styles import Alignment, Font
from openpyxl.worksheet._write_only import WriteOnlyWorksheet

from office.kit.fonts import clean_for_print
from office.kit.tabular.cells import format_value
from office.kit.tabular.grid import column_letter


@dataclass(frozen=True)
class MarkedText:
    """Text whose flagged pieces are struck out or underlined in DOCX."""

    pieces: Sequence[tuple[str, bool]]
    struck: bool


Value = str | int | date | MarkedText | None
PRINTED_MM = 262  # landscape A4, between the margins
_WRAPPED = Alignment(vertical="top", wrap_text=True)


@dataclass(frozen=True)
class Export:
    """A table to export. `note`, printed under the title, gives the time and the filters."""

    title: str
    note: str
    headings: Sequence[str]
    rows: Sequence[Sequence[Value]]

    def widths(self) -> list[int]:
        columns = zip(self.headings, *self.rows[:200], strict=True)
        return [4 + min(32, max(len(_plain_text(value)) for value in column)) for column in columns]


def as_xlsx(export: Export) -> bytes:
    return as_sheets({"Sheet1": export})


def as_sheets(exports: Mapping[str, Export]) -> bytes:
    book = Workbook(write_only=True)
    for name, export in exports.items():
        _add_sheet(book, name, export)
    buffer = io.BytesIO()
    book.save(buffer)
    return buffer.getvalue()


def _add_sheet(book: Workbook, name: str, export: Export) -> None:
    sheet = book.create_sheet(name)
    for index, width in enumerate(export.widths()):
        sheet.column_dimensions[column_letter(index)].width = width
    sheet.freeze_panes = "A4"
    sheet.print_title_rows = "3:3"
    sheet.auto_filter.ref = f"A3:{column_letter(len(export.headings) - 1)}{len(export.rows) + 3}"
    sheet.page_setup.orientation = "landscape"
    sheet.page_setup.fitToHeight = 0
    sheet.sheet_properties.pageSetUpPr.fitToPage = True
    for line in ([export.title], [export.note], export.headings):
        sheet.append([_cell(sheet, value, heading=True) for value in line])
    for row in export.rows:
        sheet.append([_cell(sheet, value) for value in row])


def _cell(sheet: WriteOnlyWorksheet, value: Value, *, heading: bool = False) -> Cell:
    cell = WriteOnlyCell(sheet)
    value = _plain_text(value) if isinstance(value, MarkedText) else value
    cell.value = clean_for_print(value) if isinstance(value, str) else value
    if isinstance(value, str):  # never a formula, even if it starts with `=` or is edited later
        cell.data_type = "s"
        cell.number_format = "@"
    elif isinstance(value, date):
        cell.number_format = "dd/mm/yyyy"
    if heading:
        cell.font = Font(name="Calibri", size=11, bold=True)
    else:
        cell.alignment = _WRAPPED
    return cell


def as_docx(export: Export) -> bytes:
    document = _new_document(export.title)
    for line, bold in ((export.title.upper(), True), (export.note, False)):
        paragraph = document.add_paragraph()
        paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
        paragraph.add_run(clean_for_print(line)).bold = bold
    table = _add_table(document, export)
    # Copying one row takes a fraction of the time that `add_row` and its cells do.
    template_row = table.rows[1]._tr
    for row in export.rows:
        copy = deepcopy(template_row)
        template_row.addprevious(copy)
        for run, value in zip(list(copy.iter(qn("w:r"))), row, strict=True):
            _fill_run(run, value)
    table._tbl.remove(template_row)
    buffer = io.BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def _fill_run(run: CT_R, value: Value) -> None:
    """Write a value into a cell's run. Marked text gets a run for each piece."""
    if not isinstance(value, MarkedText):
        run.text = _plain_text(value)
        return
    for text, flagged in value.pieces:
        piece = deepcopy(run)
        run.addprevious(piece)
        piece.text = "".join(filter(str.isprintable, text))
        if flagged:
            mark = ("w:strike", "true") if value.struck else ("w:u", "single")
            piece.get_or_add_rPr().append(OxmlElement(mark[0], {qn("w:val"): mark[1]}))


def _new_document(title: str) -> Document:
    document = docx.Document()
    properties = document.core_properties
    page = document.sections[0]
    properties.title = title
    properties.author = ""
    properties.comments = ""
    page.orientation = WD_ORIENT.LANDSCAPE
    page.page_width = Mm(297)
    page.page_height = Mm(210)
    page.left_margin = page.top_margin = page.bottom_margin = Mm(20)
    page.right_margin = Mm(15)
    font = document.styles["Normal"].font
    font.name = "Times New Roman"
    font.size = Pt(11)
    return document


def _add_table(document: Document, export: Export) -> Table:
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


def _plain_text(value: Value) -> str:
    if isinstance(value, MarkedText):
        value = "".join(text for text, _ in value.pieces)
    return clean_for_print(value) if isinstance(value, str) else format_value(value)
