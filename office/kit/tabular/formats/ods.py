"""Reads LibreOffice's spreadsheets, zipped (ODS) or flat (FODS)."""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING
from xml.etree.ElementTree import Element

from office.kit.tabular.formats.book import (
    ALL_COLUMNS,
    PLAIN,
    Book,
    Cell,
    Font,
    Sheet,
    Span,
    cell_of,
    join_spans,
    text_cell,
)
from office.kit.tabular.formats.markup import child, is_true
from office.kit.tabular.formats.values import NumberFormat, as_shown, iso_value, number_of
from office.kit.tabular.grid import Value
from office.kit.tabular.problems import Unreadable
from office.kit.word_text.indices import LOWERED, RAISED

if TYPE_CHECKING:
    from office.kit.tabular.formats.package import Package

_SIGNS = {"tab": "\t", "line-break": "\n"}
_MANIFEST = "meta-inf/manifest.xml"


def is_open_document(package: Package) -> bool:
    return "content.xml" in package or "encrypted-package" in package


def read_ods(package: Package, book: Book) -> None:
    """Add the sheets of a zipped file to the book. Raise `Unreadable` if it has a password."""
    if _MANIFEST in package and b"encryption-data" in package.read(_MANIFEST):
        raise Unreadable("office.import.file_password")
    styles = [package.tree("styles.xml")] if "styles.xml" in package else []
    read_ods_tree(package.tree("content.xml"), book, *styles)


def read_ods_tree(content: Element, book: Book, *other_styles: Element) -> None:
    """Read the sheets of an OpenDocument tree. Raise `Unreadable` if it is no spreadsheet."""
    if content.find("body/text") is not None:
        raise Unreadable("office.import.file_odt")
    if content.find("body/spreadsheet") is None:
        raise Unreadable("office.import.file_slides")
    styles = Styles(*other_styles, content)
    for table in content.iterfind("body/spreadsheet/table"):
        sheet = book.add_sheet(table.get("name", ""), hidden=styles.hides(table))
        _Table(sheet, styles).read(table)


def _places(elements: Iterable[Element], what: str, first: int) -> Iterator[tuple[range, Element]]:
    """Yield each row, column or cell with the range of indexes over which it repeats."""
    for element in elements:
        count = max(1, int(element.get(f"number-{what}-repeated", 1)))
        yield range(first, first + count), element
        first += count


def _is_hidden(line: Element) -> bool:
    return line.get("visibility", "visible") != "visible"


class _Table:
    """Copies one `table` element onto a sheet."""

    def __init__(self, sheet: Sheet, styles: Styles) -> None:
        self._sheet = sheet
        self._styles = styles
        self._column_styles: dict[int, str | None] = {}

    def read(self, table: Element) -> None:
        """Copy the cells, merged areas and hidden rows and columns, expanding repeated ones."""
        for columns, element in _places(table.iter("table-column"), "columns", 0):
            columns = range(columns.start, min(columns.stop, ALL_COLUMNS))
            self._column_styles |= dict.fromkeys(columns, element.get("default-cell-style-name"))
            if _is_hidden(element):
                self._sheet.hidden_columns.update(columns)
        for numbers, row in _places(table.iter("table-row"), "rows", 1):
            for columns, element in _places(row, "columns", 0):
                self._merge(element, numbers.start, columns.start)
                cell = self._cell(element, row, columns.start)
                if cell.is_filled():
                    self._sheet.fill(numbers, columns, cell)
            if _is_hidden(row) and numbers.start in self._sheet.rows:
                self._sheet.hidden_rows.update(numbers)

    def _merge(self, cell: Element, row: int, column: int) -> None:
        height, width = (int(cell.get(f"number-{way}-spanned", 1)) for way in ("rows", "columns"))
        self._sheet.merge(row, column, height, width)

    def _cell(self, element: Element, row: Element, column: int) -> Cell:
        """Convert a cell's element. Without a style of its own, it has its row's or column's."""
        style = element.get("style-name") or row.get("default-cell-style-name")
        style = style or self._column_styles.get(column) or "Default"
        font = self._styles.font(style)
        value = _value(element)
        if element.get("value-type") == "percentage":
            value = as_shown(value, NumberFormat.PERCENTAGE)
        elif value is not None:
            value = as_shown(value, self._styles.number_format(style))
        paragraphs = element.findall("p")
        if value is None:
            cell = text_cell(
                join_spans((list(self._spans(line, font)) for line in paragraphs), "\n")
            )
        else:
            cell = cell_of(value, font)
        # A formula that worked out to "" has an empty paragraph, one never calculated has none.
        blank = bool(paragraphs) and not cell.is_filled()
        return cell._replace(formula="formula" in element.attrib and not blank)

    def _spans(self, element: Element, inherited: Font) -> Iterator[Span]:
        """Yield the pieces of an element's text with their fonts. The tag `s` stands for spaces."""
        font = self._styles.font(element.get("style-name"), inherited)
        if element.tag == "s":
            spaces = abs(int(element.get("c", 1)))
            self._sheet.book.count(letters=spaces)
            yield " " * spaces, font
        yield element.text or _SIGNS.get(element.tag, ""), font
        for inner in element:
            yield from self._spans(inner, font)
            yield inner.tail or "", font


def _value(cell: Element) -> Value:
    kind = cell.get("value-type")
    if kind in {"float", "percentage", "currency"} and cell.get("value"):
        return number_of(float(cell.attrib["value"]))
    if kind == "error" and cell.findtext("p", "").startswith("Err:"):
        return "#VALUE!"
    saved = cell.get(f"{kind}-value")
    if not saved or kind == "string":
        return saved or None
    return is_true(saved) if kind == "boolean" else iso_value(saved)


class Styles:
    def __init__(self, *roots: Element) -> None:
        self._styles = {style.get("name"): style for root in roots for style in root.iter("style")}
        self._formats = {
            style.get("name"): _number_format(style)
            for root in roots
            for tag in ("date-style", "number-style")
            for style in root.iter(tag)
        }
        self._families = {
            face.get("name", ""): face.get("font-family", "").strip("'\"")
            for root in roots
            for face in root.iter("font-face")
        }

    def font(self, name: str | None, inherited: Font = PLAIN) -> Font:
        """Return a style's font. Unset properties come from `inherited`."""
        if not name or name not in self._styles:
            return inherited
        style = self._styles[name]
        parent = self.font(style.get("parent-style-name"), inherited)
        properties = child(style, "text-properties")
        face = properties.get("font-name", "")
        line = properties.get("text-line-through-style")
        family = self._families.get(face) or face or properties.get("font-family") or parent.name
        position = properties.get("text-position")
        shift = _shift(position) if position else parent.shift
        return Font(family, parent.struck if line is None else line != "none", shift=shift)

    def number_format(self, name: str | None) -> NumberFormat:
        """Return a style's number format, which it may inherit from its parent."""
        if not name or name not in self._styles:
            return NumberFormat.NUMBER
        style = self._styles[name]
        if data_style := style.get("data-style-name"):
            return self._formats.get(data_style, NumberFormat.NUMBER)
        return self.number_format(style.get("parent-style-name"))

    def hides(self, table: Element) -> bool:
        style = self._styles.get(table.get("style-name", ""))
        return style is not None and child(style, "table-properties").get("display") == "false"


def _number_format(style: Element) -> NumberFormat:
    shown = {part.tag for part in style}
    if style.tag == "number-style":
        has_sign = any("%" in (part.text or "") for part in style)
        return NumberFormat.PERCENT_SIGN if has_sign else NumberFormat.NUMBER
    if shown & {"day", "day-of-week", "hours"} or not shown & {"month", "year"}:
        return NumberFormat.MOMENT
    return NumberFormat.MONTH if "month" in shown else NumberFormat.YEAR


def _shift(position: str) -> str:
    """Return RAISED, LOWERED or "" for a position such as "super 58%", "-33% 58%" or "0% 100%"."""
    if position.startswith(("sub", "-")):
        return LOWERED
    return "" if position.startswith("0") else RAISED
