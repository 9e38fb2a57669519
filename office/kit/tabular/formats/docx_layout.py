"""Lays Word's paragraphs and tables out on one sheet, one below the other."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from office.kit.tabular.formats.book import Sheet, Span, join_spans, text_cell


@dataclass
class TableCell:
    column: int
    blocks: list[Block]
    width: int = 1
    height: int = 1


@dataclass
class Table:
    rows: list[list[TableCell]]


Block = list[Span] | Table


def lay_out(blocks: Iterable[Block], sheet: Sheet, number: int = 1) -> int:
    """Put blocks on a sheet from a row on, and return the first row that is still free."""
    for block in blocks:
        if isinstance(block, Table):
            number = _lay_out_table(block, sheet, number)
        else:
            sheet.put_prose(number, text_cell(block))
            number += 1
    return number


def _lay_out_table(table: Table, sheet: Sheet, number: int) -> int:
    for row in table.rows:
        if _is_frame(row, table):
            number = lay_out((block for cell in row for block in cell.blocks), sheet, number)
            continue
        for cell in row:
            sheet.put(number, cell.column, text_cell(join_spans(lines_of(cell.blocks), "\n")))
            sheet.merge(number, cell.column, cell.height, cell.width)
        number += 1
    return number


def _is_frame(row: list[TableCell], table: Table) -> bool:
    """Return whether a row only positions nested tables. Otherwise they count as cell text."""
    if not any(isinstance(block, Table) for cell in row for block in cell.blocks):
        return False
    return len(table.rows) == 1 or (len(row) == 1 and row[0].column == 0)


def lines_of(blocks: list[Block]) -> Iterator[list[Span]]:
    """Yield the blocks as lines: one for each paragraph, and one for each row of a table."""
    for block in blocks:
        if isinstance(block, Table):
            for row in block.rows:
                yield join_spans((line for cell in row for line in lines_of(cell.blocks)), " ")
        else:
            yield block
