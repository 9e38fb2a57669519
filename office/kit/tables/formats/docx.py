"""Reads Word's documents since 2007: paragraphs and tables in their order."""

from __future__ import annotations

from itertools import pairwise
from typing import TYPE_CHECKING

from office.kit.tables.formats.docx_layout import Block, Table, TableCell, lay_out
from office.kit.tables.formats.docx_paragraphs import (
    Paragraphs,
    clear_prompts,
    joins_next,
    remove_deleted_cells,
    within,
)
from office.kit.tables.formats.markup import child, setting
from office.kit.tables.problems import Unreadable

if TYPE_CHECKING:
    from collections.abc import Iterator
    from xml.etree.ElementTree import Element

    from office.kit.tables.formats.book import Book, Span
    from office.kit.tables.formats.package import Package


def read_docx(package: Package, book: Book) -> None:
    body, paragraphs = opened(package)
    lay_out(_blocks(body, paragraphs), book.add_sheet())


def opened(package: Package) -> tuple[Element, Paragraphs]:
    """Return a document's body and the reader of its paragraphs."""
    main = package.main_part()
    body = child(package.tree(main), "body")
    # Web applications wrap a page like this; only Word makes paragraphs of it.
    if body.find("altChunk") is not None:
        raise Unreadable("office.import.file_web_page")
    clear_prompts(body)
    remove_deleted_cells(body)
    return body, Paragraphs(package.linked(main, "styles"), package.linked(main, "numbering"))


def _blocks(parent: Element, paragraphs: Paragraphs) -> Iterator[Block]:
    spans: list[Span] = []
    for element, following in pairwise([*within(parent, "p", "tbl"), parent]):
        if element.tag == "tbl":
            yield table_of(element, paragraphs)
            continue
        spans += paragraphs.read(element)
        if following.tag != "p" or not joins_next(element):
            yield spans
            spans = []
        for run in paragraphs.shown_runs(element):
            for box in within(run, "txbxContent"):
                yield from _blocks(box, paragraphs)


def table_of(element: Element, paragraphs: Paragraphs) -> Table:
    table, above = Table([]), dict[int, TableCell]()
    for row in within(element, "tr"):
        above = _row(row, above, paragraphs)
        table.rows.append([cell for cell in above.values() if cell.height == 1])
    return table


def _row(row: Element, above: dict[int, TableCell], paragraphs: Paragraphs) -> dict[int, TableCell]:
    """Return a row's cells by column, with those that reach down into it."""
    cells: dict[int, TableCell] = {}
    column = int(setting(row, "trPr/gridBefore", "0"))
    for element in within(row, "tc"):
        width = max(1, int(setting(element, "tcPr/gridSpan", "1")))
        if _continues(element, "tcPr/vMerge") and column in above:
            cells[column] = above[column]
            cells[column].height += 1
        elif _continues(element, "tcPr/hMerge") and cells:
            left = cells[max(cells)]
            left.width = column + width - left.column
        else:
            cells[column] = TableCell(column, list(_blocks(element, paragraphs)), width)
        column += width
    return cells


def _continues(cell: Element, merge: str) -> bool:
    return cell.find(merge) is not None and setting(cell, merge) != "restart"
