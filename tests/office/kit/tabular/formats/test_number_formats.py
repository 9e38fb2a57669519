"""A cell is read as its number format shows it."""

import io
from datetime import date

import pytest
from openpyxl import Workbook

from office.kit.tabular.grid import Moment
from tests.office.kit.tabular.formats.made import saved, values

MARCH = date(2027, 3, 1)
CELLS = (
    (MARCH, "mm/yyyy", "03/2027"),
    (MARCH, "mmm-yy", "03/2027"),
    (MARCH, '"Tháng "m" năm "yyyy', "03/2027"),
    (MARCH, "yyyy", "2027"),
    (MARCH, "dd/mm/yyyy", Moment(MARCH)),
    (0.7, "0%", "70%"),
    (0.996, "0%", "99.6%"),
    (70, '0"%"', "70%"),
    (0.7, "0.00", 0.7),
)
SHOWN = [tuple(shown for *_, shown in CELLS)]


def workbook() -> bytes:
    """`saved/formats.*` are this workbook as LibreOffice saved it."""
    book, written = Workbook(), io.BytesIO()
    for column, (value, code, _) in enumerate(CELLS, 1):
        book.active.cell(1, column, value).number_format = code
    book.save(written)
    return written.getvalue()


def test_xlsx():
    assert values(workbook()) == SHOWN


@pytest.mark.parametrize("name", ["formats.xls", "formats.ods"])
def test_saved_by_libreoffice(name):
    assert values(saved(name)) == SHOWN


def test_excel_xml():
    styles = cells = ""
    for number, (value, code, _) in enumerate(CELLS):
        code = "Percent" if value == 0.996 else code
        kind = "DateTime" if value == MARCH else "Number"
        styles += f"<Style ss:ID='s{number}'><NumberFormat ss:Format='{code}'/></Style>"
        cells += f"<Cell ss:StyleID='s{number}'><Data ss:Type='{kind}'>{value}</Data></Cell>"
    space = "urn:schemas-microsoft-com:office:spreadsheet"
    xml = (
        f"<?xml version='1.0'?><Workbook xmlns='{space}' xmlns:ss='{space}'>"
        f"<Styles>{styles}</Styles><Worksheet><Table><Row>{cells}</Row></Table></Worksheet>"
        "</Workbook>"
    )
    assert values(xml.encode()) == SHOWN
