"""One table in many layouts, as LibreOffice sets them, differs only where its words do."""

import io
import random
import subprocess
from itertools import combinations
from typing import Any

import docx
import pypdfium2 as pdfium
import pytest
from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT as VERTICAL
from docx.enum.text import WD_ALIGN_PARAGRAPH as ALIGN
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Cm, Pt

from office.sessions.documents.compare.summary import Source, changes_between, compare_sources
from office.sessions.documents.rendering.layout import paragraphs_of
from office.sessions.documents.rendering.text_layer import lines_on
from tests.support.machine import require
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

HEAD = ["STT", "Tên dự án, công trình đầu tư", "Chủ đầu tư", "Vốn năm 2027 (đồng)", "Ghi chú"]
WORKS = (
    "Nâng cấp đường giao thông liên xã Vinh Phong",
    "Xây dựng Trường Tiểu học Giang Hải và nhà công vụ cho giáo viên",
    "Kè chống sạt lở bờ sông Trầm, giai đoạn 2",
    "Dự thảo Quy hoạch khu tái định cư",
)
OWNERS = ("Sở Xây dựng", "Ban Quản lý dự án đầu tư xây dựng tỉnh Hương Giang", "UBND xã Nghi Lộc")
NOTES = ("", "-", "Chuyển tiếp", "Theo Quyết định số 1386/QĐ-UBND của Ủy ban nhân dân tỉnh")
LAYOUTS: dict[str, dict[str, Any]] = {
    "plain": {},
    "a line lower": {"down": 15},
    "half a page lower": {"down": 330},
    "narrow cells": {"widths": (1, 7.5, 2.5, 2, 2)},
    "large type": {"size": 14, "widths": (1.5, 4, 3.5, 3.5, 2.5)},
    "one head": {"repeat": False, "down": 100},
    "centred": {"align": ALIGN.CENTER, "down": 60},
    "justified": {"align": ALIGN.JUSTIFY, "down": 200},
}


def rows_of(seed: int) -> list[list[str]]:
    pick = random.Random(seed)
    return [
        [
            str(number),
            "; ".join(pick.sample(WORKS, pick.randint(1, 3))),
            pick.choice(OWNERS),
            f"{number}.{pick.randint(100, 999)}.000",
            pick.choice(NOTES),
        ]
        for number in range(1, 25)
    ]


def word_file(rows: list[list[str]], **layout: Any) -> bytes:
    file = docx.Document()
    file.styles["Normal"].font.size = Pt(layout.get("size", 12))
    number = OxmlElement("w:fldSimple", {qn("w:instr"): "PAGE"})
    file.sections[0].header.paragraphs[0]._p.append(number)
    file.add_paragraph("PHỤ LỤC").paragraph_format.space_after = Pt(layout.get("down", 0))
    table = file.add_table(0, len(HEAD), "Table Grid")
    table.autofit = False
    for column, width in zip(table.columns, layout.get("widths", (1.3, 5, 3, 3, 3)), strict=True):
        column.width = Cm(width)
    for row in (HEAD, *rows):
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = text
            cell.paragraphs[0].alignment = layout.get("align")
            cell.vertical_alignment = VERTICAL.CENTER if "align" in layout else None
    if layout.get("repeat", True):
        table.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
    file.save(content := io.BytesIO())
    return content.getvalue()


def converted(folder: Any, files: dict[str, bytes]) -> dict[str, Source]:
    """Return each file with its pages. One process converts them all."""
    for name, content in files.items():
        (folder / f"{name}.docx").write_bytes(content)
    command = ["soffice", f"-env:UserInstallation={folder.as_uri()}/profile", "--convert-to", "pdf"]
    names = [f"{name}.docx" for name in files]
    subprocess.run(command + names, cwd=folder, check=True, capture_output=True, timeout=PATIENCE)
    found = {}
    for name in files:
        pdf = pdfium.PdfDocument(folder / f"{name}.pdf")
        pages = [paragraphs_of(lines_on(one, frozenset()), *one.get_size()) for one in pdf]
        found[name] = Source(pages, files[name])
        pdf.close()
    return found


@pytest.fixture(params=["docx", "pdf"])
def tables(request: pytest.FixtureRequest, files: dict[str, Source]) -> dict[str, Source]:
    return files if request.param == "docx" else {k: Source(v.pages) for k, v in files.items()}


@pytest.fixture(scope="module")
def files(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    require("libreoffice")
    files = {name: word_file(rows_of(2), **layout) for name, layout in LAYOUTS.items()}
    edited = rows_of(2)
    edited[2][3] = "2.900.000"
    edited[10][3], edited[11][3] = edited[11][3], edited[10][3]
    files["edited"] = word_file(edited, down=140)
    return converted(tmp_path_factory.mktemp("tables"), files)


def test_an_unchanged_table_has_no_changes_in_any_layout(tables: dict[str, Any]) -> None:
    for old, new in combinations(LAYOUTS, 2):
        lines, _ = compare_sources(tables[old], tables[new])
        assert [one for one in lines if one.counts] == [], (old, new)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_changed_and_swapped_amounts_are_marked_and_nothing_else(
    tables: dict[str, Any], layout: str
) -> None:
    new, rows = tables["edited"], rows_of(2)
    marked = [
        [
            word.text
            for page, x, y, width, _ in place.boxes
            for paragraph in new.pages[page - 1]
            for word in paragraph
            if word.y == y and x <= word.x < x + width
        ]
        for place in changes_between(tables[layout], new)
    ]
    assert marked == [["2.900.000"], [rows[11][3]], [rows[10][3]]]


def test_a_changed_amount_is_named_by_its_row_and_column(tables: dict[str, Any]) -> None:
    rows = rows_of(2)
    lines, _ = compare_sources(tables["plain"], tables["edited"])
    # A row that a page break splits is named by its first part, so only 50 letters are compared.
    cells = [(cell.row[:50], cell.column, cell.new) for line in lines for cell in line.cells]
    amounts = {2: "2.900.000", 10: rows[11][3], 11: rows[10][3]}
    assert cells == [(rows[at][1][:50], HEAD[3], amount) for at, amount in amounts.items()]
