"""Reads the workbooks of Excel 5 to 2003, with xlrd."""

from __future__ import annotations

import io
from itertools import pairwise

import xlrd

from office.kit.tables.formats.book import Book, Cell, Font, Sheet, cell_of, text_cell
from office.kit.tables.formats.compound import workbook_stream
from office.kit.tables.formats.values import serial_value, shown_by
from office.kit.tables.formats.xls_records import survey
from office.kit.tables.grid import Area
from office.kit.tables.problems import Unreadable


def read_xls(data: bytes, book: Book) -> None:
    try:
        found = survey(workbook_stream(data))
        workbook = xlrd.open_workbook(
            file_contents=bytes(found.stream),
            formatting_info=True,
            ragged_rows=True,
            logfile=io.StringIO(),
        )
    except (Unreadable, MemoryError):
        raise
    except Exception as broken:  # both libraries fail in every way, down to a bare Exception
        raise ValueError("no workbook") from broken
    book.has_pictures = found.has_pictures
    for index, source in enumerate(workbook.sheets()):
        sheet = _add_sheet(source, book)
        for row, column in _used(source):
            if (cell := _cell(workbook, source, row, column)).is_filled():
                formula = (index, row, column) in found.formulas
                sheet.put(row + 1, column, cell._replace(formula=formula))


def _used(source: xlrd.sheet.Sheet) -> list[tuple[int, int]]:
    rows = enumerate(map(source.row_types, range(source.nrows)))
    return [(row, column) for row, kinds in rows for column, kind in enumerate(kinds) if kind]


def _add_sheet(source: xlrd.sheet.Sheet, book: Book) -> Sheet:
    sheet = book.add_sheet(source.name, hidden=bool(source.visibility))
    sheet.hidden_rows = {row + 1 for row, info in source.rowinfo_map.items() if info.hidden}
    sheet.hidden_columns = {column for column, info in source.colinfo_map.items() if info.hidden}
    sheet.merged = [
        Area(top + 1, left, below, beyond - 1) for top, below, left, beyond in source.merged_cells
    ]
    return sheet


def _cell(workbook: xlrd.book.Book, source: xlrd.sheet.Sheet, row: int, column: int) -> Cell:
    kind, value = source.cell_type(row, column), source.cell_value(row, column)
    style = workbook.xf_list[source.cell_xf_index(row, column)]
    if isinstance(value, str):
        changes = source.rich_text_runlist_map.get((row, column), ())
        runs = pairwise([(0, style.font_index), *changes, (len(value), 0)])
        return text_cell(
            (value[start:end], _font(workbook, font)) for (start, font), (end, _) in runs
        )
    font = _font(workbook, style.font_index)
    if kind == xlrd.XL_CELL_ERROR:
        return cell_of(xlrd.error_text_from_code.get(int(value), "#N/A"), font)
    if kind == xlrd.XL_CELL_BOOLEAN:
        return cell_of(bool(value), font)
    shown = shown_by(style.format_key, workbook.format_map[style.format_key].format_str)
    return cell_of(serial_value(value, shown, since_1904=bool(workbook.datemode)), font)


def _font(workbook: xlrd.book.Book, index: int) -> Font:
    font = workbook.font_list[index if index < len(workbook.font_list) else 0]
    return Font(font.name, bool(font.struck_out))
