"""Reads the workbooks of Excel 5 to 2003, with xlrd."""

import io
import struct
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import pairwise

import xlrd
from olefile import OleFileIO

from office.kit.tabular.formats.book import Book, Cell, Font, Sheet, cell_of, text_cell
from office.kit.tabular.formats.values import classify_format, serial_value
from office.kit.tabular.grid import Area
from office.kit.tabular.problems import Unreadable
from office.kit.word_text.indices import LOWERED, RAISED

_FORMULA = 0x06
_PASSWORD = 0x2F
_SHEET = 0x85
_DRAWING = 0xEC
_BLANKS = {0x201, 0xBE}
_UNKNOWN = b"\xff\x7f"
_HEAD = struct.Struct("<HH")

_OTHERS = {
    "EncryptedPackage": "office.import.file_password",
    "WordDocument": "office.import.file_old_doc",
    "PowerPoint Document": "office.import.file_slides",
}
_HEADER = 512


def workbook_stream(data: bytes) -> bytes:
    """Return the workbook stream, or raise `Unreadable` naming what the container holds."""
    if _is_cut_off(data):
        raise Unreadable("office.import.file_cut_off")
    with OleFileIO(io.BytesIO(data)) as container:
        for stream, key in _OTHERS.items():
            if container.exists(stream):
                raise Unreadable(key)
        stream = next(filter(container.exists, ("Workbook", "Book")), "")
        if not stream:
            raise Unreadable("office.import.file_unknown")
        if container.get_size(stream) > len(data):
            raise Unreadable("office.import.file_cut_off")
        return container.openstream(stream).read()


def _is_cut_off(data: bytes) -> bool:
    """Return whether the file ends before its directory, which most programs write last."""
    if len(data) < _HEADER:
        return True
    sector_bits, directory = struct.unpack_from("<H16xI", data, 30)
    return bool((directory + 2) << sector_bits > len(data))


def read_xls(data: bytes, book: Book) -> None:
    """Add the sheets of an XLS file to the book. Raise ValueError if it is damaged."""
    try:
        scan = survey(workbook_stream(data))
        workbook = xlrd.open_workbook(
            file_contents=bytes(scan.stream),
            formatting_info=True,
            ragged_rows=True,
            logfile=io.StringIO(),
        )
    except Unreadable, MemoryError:
        raise
    except Exception as error:  # both libraries fail in every way, down to a bare Exception
        raise ValueError("no workbook") from error
    book.has_pictures = scan.has_pictures
    for index, source in enumerate(workbook.sheets()):
        sheet = _add_sheet(source, book)
        for row, column in _used(source):
            if (cell := _cell(workbook, source, row, column)).is_filled():
                formula = (index, row, column) in scan.formulas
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
    kind = source.cell_type(row, column)
    value = source.cell_value(row, column)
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
    shown = classify_format(style.format_key, workbook.format_map[style.format_key].format_str)
    return cell_of(serial_value(value, shown, since_1904=bool(workbook.datemode)), font)


def _font(workbook: xlrd.book.Book, index: int) -> Font:
    font = workbook.font_list[index if index < len(workbook.font_list) else 0]
    shift = {1: RAISED, 2: LOWERED}.get(font.escapement, "")
    return Font(font.name, bool(font.struck_out), shift=shift)


@dataclass
class Survey:
    """What a scan of the workbook's records has found. Indexes start at 0.

    In `stream`, blank cells are marked unknown so that xlrd skips them.
    """

    stream: bytearray
    formulas: set[tuple[int, int, int]] = field(default_factory=set)  # sheet, row, column
    has_pictures: bool = False


def survey(stream: bytes) -> Survey:
    """Scan the records for what xlrd does not report: formulas, pictures and encryption."""
    scan = Survey(bytearray(stream))
    starts = dict[int, int]()
    sheet = 0
    for offset, kind in _records(stream):
        sheet = starts.get(offset, sheet)
        if kind in _BLANKS:
            scan.stream[offset : offset + 2] = _UNKNOWN
        elif kind == _FORMULA:
            row, column = struct.unpack_from("<HH", stream, offset + _HEAD.size)
            scan.formulas.add((sheet, row, column))
        elif kind == _SHEET:
            start, is_chart_or_macro = struct.unpack_from("<IxB", stream, offset + _HEAD.size)
            if not is_chart_or_macro:
                starts[start] = len(starts)
        elif kind == _DRAWING:
            scan.has_pictures = True
        elif kind == _PASSWORD:
            raise Unreadable("office.import.file_password")
    return scan


def _records(stream: bytes) -> Iterator[tuple[int, int]]:
    offset = 0
    while offset + _HEAD.size <= len(stream):
        kind, length = _HEAD.unpack_from(stream, offset)
        yield offset, kind
        offset += _HEAD.size + length
