"""Made-up files. Those in `saved/` are `workbook()` and `document()` as LibreOffice saved them.

Only `workbook.xml` was typed, as LibreOffice failed to export it. `locked.*` open with "mau".
"""

import io
from collections.abc import Mapping
from datetime import date, datetime, time, timedelta
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import docx
import pytest
from docx.document import Document
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Font

from office.kit.tabular.formats import open_file
from office.kit.tabular.grid import Value
from office.kit.tabular.problems import Unreadable

SHEET = "xl/worksheets/sheet1.xml"


def saved(name: str) -> bytes:
    return (Path(__file__).parent / "saved" / name).read_bytes()


def values(data: bytes) -> list[tuple[Value, ...]]:
    return [row.values for row in open_file(data)[0].rows]


def refusal(data: bytes) -> str:
    with pytest.raises(Unreadable) as refused:
        open_file(data, "ky-hop.xlsx")
    return refused.value.problem.key.removeprefix("office.import.file_")


def package(parts: Mapping[str, bytes | str]) -> bytes:
    stream = io.BytesIO()
    with ZipFile(stream, "w", ZIP_DEFLATED, compresslevel=1) as made:
        for name, part in parts.items():
            made.writestr(name, part)
    return stream.getvalue()


def parts_of(data: bytes) -> dict[str, bytes]:
    with ZipFile(io.BytesIO(data)) as opened:
        return {name: opened.read(name) for name in opened.namelist()}


def changed(data: bytes, part: str, find: str, put: str) -> bytes:
    parts = parts_of(data)
    assert find.encode() in parts[part]
    return package(parts | {part: parts[part].replace(find.encode(), put.encode())})


def with_sheet(xml: str) -> bytes:
    return package(parts_of(saved("workbook.xlsx")) | {SHEET: xml.encode()})


def with_rows(rows: str, after: str = "") -> bytes:
    return with_sheet(f"<worksheet><sheetData>{rows}</sheetData>{after}</worksheet>")


def ods(rows: str) -> bytes:
    body = f"<body><spreadsheet><table>{rows}</table></spreadsheet></body>"
    return package({"content.xml": f"<document-content>{body}</document-content>"})


def bytes_of(made: Workbook | Document) -> bytes:
    stream = io.BytesIO()
    made.save(stream)
    return stream.getvalue()


def workbook() -> bytes:
    book = Workbook()
    sheet = book.worksheets[0]
    sheet.title = "Chương trình"
    sheet.append(["KỲ HỌP  THỨ 7"])
    sheet.append([])
    sheet.append([date(2025, 7, 9), time(7, 30), datetime(2025, 7, 9, 14), timedelta(minutes=90)])
    sheet.append([None, 10.0, 1.5, "Chào cờ,\nkhai mạc"])
    sheet.append(["Lò Thị Hoà", "=B4+15", "=1/0", '=""'])
    capital = TextBlock(InlineFont(rFont=".VnTimeH"), "\xb8")
    sheet.append(["héi ®ång", CellRichText(capital, TextBlock(InlineFont(rFont=".VnTime"), "nh"))])
    sheet["A5"].font, sheet["A6"].font = Font(strike=True), Font(name=".VnTimeH")
    sheet.merge_cells("A1:D1")
    sheet.merge_cells("A3:A4")
    sheet.row_dimensions[4].hidden = sheet.column_dimensions["C"].hidden = True
    old = book.create_sheet("Ñaïi bieåu")
    old.sheet_state = "hidden"
    old.append(["Y Blôm Nieâ"])
    return bytes_of(book)


def document() -> bytes:
    made = docx.Document()
    made.add_paragraph().add_run("ch\xad¬ng tr×nh").font.name = ".VnTimeH"
    table = made.add_table(3, 3)
    table.cell(0, 0).merge(table.cell(0, 2)).text = "Sáng 09/7"
    table.cell(1, 1).merge(table.cell(2, 1)).text = "7h30"
    for row in (1, 2):
        table.cell(row, 0).paragraphs[0].style = "List Number"
    table.cell(1, 2).text = "Báo cáo"
    table.cell(1, 2).add_paragraph("Ngân sách", "List Bullet")
    table.cell(2, 2).paragraphs[0].add_run("Thảo luận").font.strike = True
    made.add_paragraph("Bế mạc", "List Number")
    return bytes_of(made)
