"""Parses DOCX paragraphs and tables in document order."""

from collections.abc import Iterator
from typing import TYPE_CHECKING
from xml.etree.ElementTree import Element

from office.kit.tabular.formats.docx_layout import Block, Table, TableCell, lay_out
from office.kit.tabular.formats.docx_paragraphs import Paragraphs, find_nearest
from office.kit.tabular.formats.docx_printed import as_printed
from office.kit.tabular.formats.markup import child, integer, setting
from office.kit.tabular.problems import Unreadable

if TYPE_CHECKING:
    from office.kit.tabular.formats.book import Book
    from office.kit.tabular.formats.package import Package


def read_docx(package: Package, book: Book) -> None:
    body, paragraphs = open_docx(package, as_values=True)
    lay_out(_blocks(body, paragraphs), book.add_sheet())


def open_docx(package: Package, *, as_values: bool = False) -> tuple[Element, Paragraphs]:
    document = package.tree(package.main_part())
    body = child(document, "body")
    for further in document.findall("body")[1:]:  # programs that merge files write several
        body.extend(further)
    # Web applications wrap a page like this; only Word makes paragraphs of it.
    if body.find("altChunk") is not None:
        raise Unreadable("office.import.file_web_page")
    return as_printed(body), paragraph_reader(package, as_values=as_values)


def margins_of(package: Package) -> list[Element]:
    links = package.links(package.main_part()).values()
    parts = {link.part for link in links if link.kind in ("header", "footer")}
    return [as_printed(package.tree(part)) for part in sorted(parts) if part in package]


def paragraph_reader(package: Package, *, as_values: bool = False) -> Paragraphs:
    main = package.main_part()
    styles, numbering = package.linked(main, "styles"), package.linked(main, "numbering")
    return Paragraphs(styles, numbering, as_values=as_values)


def _blocks(parent: Element, paragraphs: Paragraphs) -> Iterator[Block]:
    for element in find_nearest(parent, "p", "tbl"):
        if element.tag == "tbl":
            yield table_of(element, paragraphs)
            continue
        yield paragraphs.read(element)
        for run in paragraphs.shown_runs(element):
            for box in find_nearest(run, "txbxContent"):
                yield from _blocks(box, paragraphs)


def table_of(element: Element, paragraphs: Paragraphs) -> Table:
    """Read a `tbl` element into rows of cells. A merged cell appears in its first row only."""
    table = Table([])
    above = dict[int, TableCell]()
    for row in find_nearest(element, "tr"):
        above = _row(row, above, paragraphs)
        table.rows.append([cell for cell in above.values() if cell.height == 1])
    return table


def _row(row: Element, above: dict[int, TableCell], paragraphs: Paragraphs) -> dict[int, TableCell]:
    """Return a row's cells by column, including those merged down from above.

    A cell that continues one from above increases that cell's `height`.
    """
    cells: dict[int, TableCell] = {}
    column = max(0, integer(setting(row, "trPr/gridBefore")))
    for element in find_nearest(row, "tc"):
        width = max(1, integer(setting(element, "tcPr/gridSpan")))
        if _continues(element, "tcPr/vMerge") and column in above:
            cells[column] = above[column]
            cells[column].height += 1
        elif _continues(element, "tcPr/hMerge") and cells:
            left = next(reversed(cells.values()))
            left.width = column + width - left.column
        else:
            cells[column] = TableCell(column, list(_blocks(element, paragraphs)), width)
        column += width
    return cells


def _continues(cell: Element, merge: str) -> bool:
    return cell.find(merge) is not None and setting(cell, merge) != "restart"
