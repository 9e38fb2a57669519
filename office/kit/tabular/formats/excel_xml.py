"""Parses "XML Spreadsheet 2003", which personnel software often exports as .xls."""

from collections.abc import Iterator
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
    text_cell,
)
from office.kit.tabular.formats.markup import child, is_true
from office.kit.tabular.formats.values import (
    NumberFormat,
    as_shown,
    classify_format,
    iso_value,
    number_of,
)
from office.kit.word_text.indices import LOWERED, RAISED


def read_excel_xml(root: Element, book: Book) -> None:
    fonts: dict[str, Font] = {}
    formats: dict[str, NumberFormat] = {}
    for style in child(root, "Styles"):
        formats[style.get("ID", "")] = _number_format(style, formats)
        parent = fonts.get(style.get("Parent", "Default"), PLAIN)
        font_element = child(style, "Font")
        struck = is_true(font_element.get("StrikeThrough")) or parent.struck
        fonts[style.get("ID", "")] = Font(font_element.get("FontName", parent.name), struck)
    for source in root.findall("Worksheet"):
        hidden = "Hidden" in source.findtext("WorksheetOptions/Visible", "")
        sheet = book.add_sheet(source.get("Name", ""), hidden=hidden)
        _read_table(child(source, "Table"), sheet, fonts, formats)


def _number_format(style: Element, formats: dict[str, NumberFormat]) -> NumberFormat:
    if style.find("NumberFormat") is None:
        return formats.get(style.get("Parent", "Default"), NumberFormat.NUMBER)
    code = child(style, "NumberFormat").get("Format", "")
    return NumberFormat.PERCENTAGE if code == "Percent" else classify_format(0, code)


def _places(parent: Element, tag: str, more: str) -> Iterator[tuple[int, int, Element]]:
    """Yield the 1-based index, span and element of each row, column or cell.

    `more` names the attribute that says how many further places the element covers.
    """
    place = 1
    for element in parent.findall(tag):
        place = int(element.get("Index", place))
        count = 1 + int(element.get(more, 0))
        yield place, count, element
        place += count


def _read_table(
    table: Element, sheet: Sheet, fonts: dict[str, Font], formats: dict[str, NumberFormat]
) -> None:
    column_styles: dict[int, str | None] = {}
    for place, count, column in _places(table, "Column", "Span"):
        places = range(place, min(place + count, ALL_COLUMNS))
        column_styles |= dict.fromkeys(places, column.get("StyleID"))
        if is_true(column.get("Hidden")):
            sheet.hide_columns(place - 1, count)
    for number, _, row in _places(table, "Row", "Span"):
        if is_true(row.get("Hidden")):
            sheet.hidden_rows.add(number)
        for place, width, element in _places(row, "Cell", "MergeAcross"):
            style = element.get("StyleID") or row.get("StyleID") or column_styles.get(place)
            font = fonts.get(style or "Default", PLAIN)
            number_format = formats.get(style or "Default", NumberFormat.NUMBER)
            cell = _cell(child(element, "Data"), font, number_format)
            if cell.is_filled() or element.find("Data") is None:
                sheet.put(number, place - 1, cell._replace(formula="Formula" in element.attrib))
            sheet.merge(number, place - 1, 1 + int(element.get("MergeDown", 0)), width)


def _cell(data: Element, font: Font, number_format: NumberFormat) -> Cell:
    kind = data.get("Type")
    text = (data.text or "").strip()
    if kind == "Number" and text:
        return cell_of(as_shown(number_of(float(text)), number_format), font)
    if kind == "Boolean":
        return cell_of(is_true(text), font)
    if kind == "DateTime":
        return cell_of(as_shown(iso_value(text), number_format), font)
    return text_cell(_spans(data, font))


def _spans(element: Element, inherited: Font) -> Iterator[Span]:
    shift = {"Sup": RAISED, "Sub": LOWERED}.get(element.tag, inherited.shift)
    struck = inherited.struck or element.tag == "S"
    font = Font(element.get("Face", inherited.name), struck, shift=shift)
    yield element.text or "", font
    for inner in element:
        yield from _spans(inner, font)
        yield inner.tail or "", font
