"""The same workbook gives the same grids in every format."""

from datetime import date, time

import pytest

from office.kit.tabular.formats import open_file
from office.kit.tabular.formats.values import classify_format, iso_value, serial_value
from office.kit.tabular.grid import Area, GridRow, Moment, Value
from tests.office.kit.tabular.formats.made import (
    changed,
    ods,
    package,
    parts_of,
    saved,
    values,
    with_rows,
    with_sheet,
    workbook,
)

DAY = date(2025, 7, 9)
FORMATS = ("xlsx", "xls", "ods", "fods", "xml")


@pytest.mark.parametrize("ending", FORMATS)
def test_a_workbook_is_read_as_it_is_seen(ending: str) -> None:
    sheet, old = open_file(saved(f"workbook.{ending}"), "named-otherwise.csv")
    hours = Moment(hour=time(7, 30)), Moment(DAY, time(14)), Moment(hour=time(1, 30))
    assert sheet.rows == (
        GridRow(number=1, values=("KỲ HỌP  THỨ 7",)),
        GridRow(number=3, values=(Moment(DAY), *hours)),
        GridRow(number=4, values=(None, 10, 1.5, "Chào cờ,\nkhai mạc"), hidden=True),
        GridRow(number=5, values=("Lò Thị Hoà", 25, "#DIV/0!"), formulas=(1, 2), struck=(0,)),
        GridRow(number=6, values=("HỘI ĐỒNG", "Ánh")),
    )
    assert type(sheet.rows[2].values[1]) is int
    assert sheet.merged == (Area(1, 0, 1, 3), Area(3, 0, 4, 0))
    assert (sheet.hidden, sheet.hidden_columns, sheet.recoded) == (False, (2,), ("TCVN3",))
    assert (old.name, old.hidden, old.recoded) == ("Đại biểu", True, ("VNI",))


def test_strict_open_xml_is_read_like_the_ordinary() -> None:
    strict = {
        name: part.replace(b"schemas.openxmlformats.org", b"purl.oclc.org/ooxml").replace(
            b"/2006", b""
        )
        for name, part in parts_of(workbook()).items()
    }
    assert open_file(package(strict)) == open_file(workbook())
    assert values(with_rows('<row><c t="d"><v>2025-07-09</v></c></row>')) == [(Moment(DAY),)]


def test_a_formula_never_calculated_keeps_its_row() -> None:
    for data in (
        with_rows('<row r="1"><c r="A1"><f>1+1</f><v/></c></row>'),
        ods('<table-row><table-cell formula="of:=1+1"/></table-row>'),
    ):
        assert open_file(data)[0].rows == (GridRow(number=1, values=(None,), formulas=(0,)),)


def test_rows_without_numbers_are_counted_under_any_prefix() -> None:
    rows = '<x:row/><x:row/><x:row><x:c/><x:c t="b"><x:v>1</x:v></x:c></x:row>'
    data = with_sheet(f"<x:worksheet><x:sheetData>{rows}</x:sheetData></x:worksheet>")
    assert open_file(data)[0].rows == (GridRow(number=3, values=(None, True)),)


def test_what_lies_unseen_under_merged_cells_is_not_read() -> None:
    merged = '<mergeCells><mergeCell ref="A1:B1"/></mergeCells>'
    assert values(with_rows("<row><c><v>1</v></c><c><v>2</v></c></row>", merged)) == [(1,)]


def test_days_may_count_from_1904() -> None:
    data = changed(saved("workbook.xlsx"), "xl/workbook.xml", '1904="false"', '1904="1"')
    assert values(data)[1][0] == Moment(date(2029, 7, 10))


@pytest.mark.parametrize(
    ("number", "code", "value"),
    [
        (15, '0 "phút"', 15),
        (15, "[Red]0", 15),
        (1.1 * 100, "General", 110),
        (0.31249999, r"h\hmm", Moment(hour=time(7, 30))),
        (1.5, "[h]:mm", "36:00"),
        (45847, "[$-42A]dd/mm/yyyy;@", Moment(DAY)),
        (912345678, "dd/mm/yyyy", 912345678),
    ],
)
def test_a_number_is_what_its_format_shows(number: float, code: str, value: Value) -> None:
    assert serial_value(number, classify_format(164, code), since_1904=False) == value


@pytest.mark.parametrize("text", ["07:29:59.9999", "PT07H30M00S", "1899-12-31T07:30:00.000"])
def test_an_hour_is_read_in_each_written_form(text: str) -> None:
    assert iso_value(text) == Moment(hour=time(7, 30))
