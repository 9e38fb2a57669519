"""Reads Excel's workbooks since 2007, ordinary or strict, with or without macros."""

import re
from functools import lru_cache
from typing import TYPE_CHECKING
from xml.etree.ElementTree import Element

from office.kit.tabular.formats.book import (
    ALL_COLUMNS,
    ALL_ROWS,
    PLAIN,
    Book,
    Cell,
    Font,
    Sheet,
    cell_of,
    text_cell,
)
from office.kit.tabular.formats.markup import child, is_on, is_true, setting
from office.kit.tabular.formats.values import (
    NumberFormat,
    as_shown,
    classify_format,
    iso_value,
    serial_value,
)
from office.kit.tabular.grid import Area, Value
from office.kit.word_text.indices import SHIFTS

if TYPE_CHECKING:
    from office.kit.tabular.formats.package import Package

_DIGITS = "0123456789"
_ESCAPED = re.compile(r"_x(00[0-9A-Fa-f]{2})_")
_SHEET_DATA = re.compile(rb"<(\w{1,20}:|)sheetData>")
_NUMBERED = re.compile(rb"[^>]*\sr=")


def read_xlsx(package: Package, book: Book) -> None:
    """Add the worksheets of an XLSX file to the book. Raise ValueError if it is no workbook."""
    main = package.main_part()
    workbook = package.tree(main)
    links = package.links(main)
    if workbook.tag != "workbook":
        raise ValueError("no workbook")
    cells = _Cells(
        package.linked(main, "sharedStrings"),
        package.linked(main, "styles"),
        since_1904=is_true(child(workbook, "workbookPr").get("date1904")),
    )
    for entry in workbook.iterfind("sheets/sheet"):
        # Old macro modules are listed as sheets without a part.
        if entry.get("id") and (link := links[entry.attrib["id"]]).kind == "worksheet":
            hidden = entry.get("state", "visible") != "visible"
            sheet = book.add_sheet(entry.get("name", ""), hidden=hidden)
            _read_sheet(package.tree(link.part, without_empty_rows), sheet, cells)


def _read_sheet(root: Element, sheet: Sheet, cells: _Cells) -> None:
    number = 0
    for row in root.iterfind("sheetData/row"):
        number = int(float(row.get("r", number + 1)))
        column = -1
        if _is_hidden(row, "ht"):
            sheet.hidden_rows.add(number)
        for cell in row.findall("c"):
            letters = cell.get("r", "").rstrip(_DIGITS)
            column = _column(letters) if letters else column + 1
            if len(cell):
                sheet.put(number, column, cells.read(cell))
    for columns in root.iterfind("cols/col"):
        if _is_hidden(columns, "width"):
            first = int(columns.get("min", 1))
            sheet.hide_columns(first - 1, int(columns.get("max", first)) - first + 1)
    sheet.merged += (_area(area.attrib["ref"]) for area in root.iterfind("mergeCells/mergeCell"))


def _is_hidden(line: Element, size: str) -> bool:
    return is_true(line.get("hidden")) or float(line.get(size) or 1) == 0


@lru_cache(maxsize=512)
def _column(letters: str) -> int:
    if not re.fullmatch("[A-Za-z]{1,3}", letters):
        raise ValueError("no column")
    number = 0
    for letter in letters.upper():
        number = number * 26 + ord(letter) - ord("A") + 1
    return number - 1


def _area(reference: str) -> Area:
    """Return an area such as `A1:C3`; `A:C` means whole columns, `1:3` whole rows."""
    first, _, last = reference.replace("$", "").partition(":")
    return Area(*_corner(first, 1, 0), *_corner(last or first, ALL_ROWS, ALL_COLUMNS - 1))


def _corner(address: str, row: int, column: int) -> tuple[int, int]:
    """Return the row and column of an address. The arguments stand in for a missing part."""
    letters = address.rstrip(_DIGITS)
    return int(address[len(letters) :] or row), _column(letters) if letters else column


class _Cells:
    def __init__(self, texts: Element, styles: Element, *, since_1904: bool) -> None:
        self._texts = texts.findall("si")
        self._styles = _styles(styles)
        self._since_1904 = since_1904
        self._shared: dict[tuple[str, Font], Cell] = {}

    def read(self, element: Element) -> Cell:
        """Convert a `c` element: `s` is its style, `t` its type, `v` its value, `f` a formula."""
        font, number_format = self._styles.get(
            int(element.get("s") or 0), (PLAIN, NumberFormat.NUMBER)
        )
        kind = element.get("t", "n")
        saved = element.findtext("v")
        if kind == "inlineStr":
            cell = _rich_text(child(element, "is"), font)
        elif kind == "s" and saved:
            if (saved, font) not in self._shared:
                self._shared[saved, font] = _rich_text(self._texts[int(saved)], font)
            cell = self._shared[saved, font]
        else:
            cell = cell_of(self._value(kind, saved, number_format) if saved else None, font)
        # A formula that worked out to "" is an empty cell, unlike one never calculated.
        blank = kind == "str" and saved is not None and not cell.is_filled()
        return cell if blank or element.find("f") is None else cell._replace(formula=True)

    def _value(self, kind: str, saved: str, number_format: NumberFormat) -> Value:
        """Convert a stored value: type `n` is a number, `b` a boolean, `d` a date, others text."""
        if kind == "n":
            return serial_value(float(saved), number_format, since_1904=self._since_1904)
        if kind == "b":
            return is_true(saved)
        return as_shown(iso_value(saved), number_format) if kind == "d" else _unescaped(saved)


def _styles(root: Element) -> dict[int, tuple[Font, NumberFormat]]:
    fonts = {
        index: Font(setting(font, "name"), is_on(font, "strike"))
        for index, font in enumerate(root.iterfind("fonts//font"))
    }
    codes = {code.get("numFmtId"): code.get("formatCode") for code in child(root, "numFmts")}
    return {
        index: (
            fonts.get(int(style.get("fontId", 0)), PLAIN),
            classify_format(int(style.get("numFmtId", 0)), codes.get(style.get("numFmtId"))),
        )
        for index, style in enumerate(child(root, "cellXfs"))
    }


def _rich_text(text: Element, font: Font) -> Cell:
    return text_cell(
        (_unescaped(letters), _font_of(run, font))
        for run in (text, *text.findall("r"))
        if (letters := run.findtext("t"))
    )


def _font_of(run: Element, of_cell: Font) -> Font:
    properties = run.find("rPr")
    if properties is None:
        return of_cell
    name, align = setting(properties, "rFont", of_cell.name), setting(properties, "vertAlign")
    return Font(name, is_on(properties, "strike"), shift=SHIFTS.get(align, ""))


def _unescaped(text: str) -> str:
    return _ESCAPED.sub(lambda match: chr(int(match[1], 16)), text).replace("\r\n", "\n")


def without_empty_rows(xml: bytes) -> bytes:
    """Strip rows without values or formulas by searching bytes, far faster than parsing them."""
    opened = _SHEET_DATA.search(xml)
    if opened is None:
        return xml
    prefix = opened[1]
    offset = opened.end()
    end = xml.rfind(b"</%ssheetData>" % prefix)
    row_start = b"<%srow" % prefix
    row_end = b"</%srow>" % prefix
    content = re.compile(rb"<%s(?:v[ >]|is[ >]|f)" % prefix)
    chunks = [xml[:offset]]
    while match := content.search(xml, offset, end):
        start = xml.rfind(row_start, offset, match.start())
        stop = xml.find(row_end, match.end())
        if start < 0 or stop < 0:
            return xml
        # A row without a number is counted from the rows before it.
        start = start if _NUMBERED.match(xml, start) else offset
        offset = stop + len(row_end)
        chunks.append(xml[start:offset])
    return b"".join([*chunks, xml[end:]]) if end >= offset else xml
