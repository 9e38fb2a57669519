"""Tables of petitions as offices keep them."""

import csv
import io
from collections.abc import Sequence
from datetime import date

import msgspec

from office.casework.petitions.importing.forms import RowForm
from office.casework.petitions.importing.parser import PetitionReader
from office.casework.petitions.importing.schema import schema
from office.council.places.rules import Commune, Gazetteer
from office.kit.imports.draft import ImportDraft

Rows = Sequence[Sequence[object]]
TODAY = date(2026, 11, 30)
LETTERHEAD = (
    ("HỘI ĐỒNG NHÂN DÂN TỈNH", "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"),
    ("", "Hương Giang, ngày 24 tháng 11 năm 2026"),
    ("TỔNG HỢP KIẾN NGHỊ CỦA CỬ TRI TRƯỚC KỲ HỌP THỨ BA",),
)
BRIDGE, DOCTOR = "Đề nghị xây lại cầu treo thôn 5.", "Trạm y tế không có bác sĩ từ tháng 6."


def as_csv(rows: Rows) -> bytes:
    written = io.StringIO()
    csv.writer(written).writerows(rows)
    return written.getvalue().encode()


def as_xlsx(*merged: str, font: str = "", **sheets: Rows) -> bytes:
    from openpyxl import Workbook
    from openpyxl.styles import Font

    book, written = Workbook(), io.BytesIO()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(list(row))
        for cell in (cell for row in sheet for cell in row if font):
            cell.font = Font(name=font)
        for area in merged:
            sheet.merge_cells(area)
    book.save(written)
    return written.getvalue()


def as_docx(*parts: str | Rows) -> bytes:
    """A row of one cell is merged across its table."""
    from docx import Document

    document, written = Document(), io.BytesIO()
    for part in parts:
        if isinstance(part, str):
            document.add_paragraph(part)
            continue
        table = document.add_table(len(part), len(part[0]))
        for row, texts in zip(table.rows, part, strict=True):
            cells = row.cells if texts[1:] else [row.cells[0].merge(row.cells[-1])]
            for cell, text in zip(cells, texts, strict=True):
                cell.text = str(text)
    document.save(written)
    return written.getvalue()


def read(content: bytes, *communes: Commune, stored: Sequence[dict] = (), **draft) -> ImportDraft:
    reader = PetitionReader(schema(), RowForm, "vi", list(stored), Gazetteer(communes), TODAY)
    return reader.read(ImportDraft(name="tong-hop", **draft), content)


def cells(draft: ImportDraft, *names: str) -> list[tuple]:
    records = (msgspec.json.decode(it.values) for it in draft.records.values())
    return [tuple(it[name] for name in names) for it in records]


def as_stored(draft: ImportDraft) -> list[dict]:
    records = enumerate((msgspec.json.decode(it.values) for it in draft.records.values()), 1)
    return [it | {"code": f"KN-{number:04}"} for number, it in records]
