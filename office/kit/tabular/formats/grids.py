"""Converts a parsed workbook into compact grids of Unicode text."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from typing import TYPE_CHECKING

from office.kit.old_fonts import Converted, Passage, Run, to_unicode
from office.kit.tabular.grid import Area, Grid, GridRow, Value
from office.kit.tabular.limits import CELLS_LIMIT, MERGED_LIMIT
from office.kit.tabular.problems import Unreadable

if TYPE_CHECKING:
    from office.kit.tabular.formats.book import Book, Sheet

# No table is wider than a sheet of Excel 2003.
_TABLE_COLUMNS = 256

Texts = dict[Passage, Converted]


def grids_of(book: Book) -> tuple[Grid, ...]:
    """Return a book's sheets as grids in Unicode. Raise `Unreadable` if they exceed the limits."""
    if sum(map(_gaps, book.sheets)) > CELLS_LIMIT // 2:
        for sheet in book.sheets:
            _compact_columns(sheet)
    for sheet in book.sheets:
        book.count(cells=_gaps(sheet))
        sheet.merged = list(_merged_within(sheet))
    if sum(_size(area) for sheet in book.sheets for area in sheet.merged) > MERGED_LIMIT:
        raise Unreadable("office.import.file_too_many_merged", limit=MERGED_LIMIT)
    for sheet in book.sheets:
        _clear_covered(sheet)
    texts = to_unicode(passage for sheet in book.sheets for passage in _passages(sheet))
    return tuple(_grid(sheet, texts) for sheet in book.sheets)


def _gaps(sheet: Sheet) -> int:
    """Count the empty cells that stand to the left of a filled one."""
    return sum(max(cells) + 1 - len(cells) for cells in sheet.rows.values())


def _width(sheet: Sheet) -> int:
    return max((max(cells) + 1 for cells in sheet.rows.values()), default=0)


def _size(area: Area) -> int:
    return (area.bottom - area.top + 1) * (area.right - area.left + 1)


def _compact_columns(sheet: Sheet) -> None:
    """Move stray columns in from the far right, rather than refuse a file for its empty cells."""
    used = {column for cells in sheet.rows.values() for column in cells}
    far = sorted(column for column in used if column >= _TABLE_COLUMNS)
    if not far:
        return
    free = max(used.difference(far), default=0) + 2
    moved = {column: to for to, column in enumerate(far, free)}
    for number, cells in sheet.rows.items():
        sheet.rows[number] = {moved.get(column, column): cell for column, cell in cells.items()}
    sheet.hidden_columns = {moved.get(column, column) for column in sheet.hidden_columns & used}
    sheet.merged = [
        Area(area.top, area.left, area.bottom, min(area.right, free - 1)) for area in sheet.merged
    ]


def _merged_within(sheet: Sheet) -> Iterator[Area]:
    """Yield the merged areas that touch filled rows, ending where the sheet's content does."""
    numbers = sorted(sheet.rows)
    width = _width(sheet)
    for area in sheet.merged:
        right = area.right if area.right < _TABLE_COLUMNS else min(area.right, width - 1)
        touches = bisect_left(numbers, area.top) < bisect_right(numbers, area.bottom)
        if touches and area.top > 0 and 0 <= area.left <= right:
            within = Area(area.top, area.left, min(area.bottom, numbers[-1]), right)
            if _size(within) > 1:
                yield within


def _clear_covered(sheet: Sheet) -> None:
    """Drop values hidden under merged cells; LibreOffice and the format painter keep them."""
    for area in sheet.merged:
        for number in range(area.top, area.bottom + 1):
            cells = sheet.rows.get(number, {})
            for column in range(area.left + (number == area.top), area.right + 1):
                cells.pop(column, None)
            if not cells:
                sheet.rows.pop(number, None)


def _name(sheet: Sheet) -> Passage:
    """Return a sheet's name as a passage that is no evidence for the encoding of other texts."""
    return Passage((Run(sheet.name),), group=None)


def _passages(sheet: Sheet) -> Iterator[Passage]:
    yield _name(sheet)
    for cells in sheet.rows.values():
        for column, cell in cells.items():
            if cell.runs:
                yield Passage(cell.runs, (sheet.name, column))


def _grid(sheet: Sheet, texts: Texts) -> Grid:
    """Build a sheet's grid. `texts` has the Unicode text of each of its passages."""
    width = _width(sheet)
    recoded = {name for passage in _passages(sheet) for name in texts[passage].encodings}
    return Grid(
        name=texts[_name(sheet)].text,
        rows=tuple(_row(sheet, number, texts) for number in sorted(sheet.rows)),
        merged=tuple(sorted(sheet.merged, key=lambda area: (area.top, area.left))),
        hidden=sheet.hidden,
        hidden_columns=tuple(sorted(column for column in sheet.hidden_columns if column < width)),
        recoded=tuple(sorted(recoded)),
    )


def _row(sheet: Sheet, number: int, texts: Texts) -> GridRow:
    cells = sheet.rows[number]
    values: list[Value] = [None] * (max(cells) + 1)
    for column, cell in cells.items():
        passage = Passage(cell.runs, (sheet.name, column))
        values[column] = texts[passage].text if cell.runs else cell.value
    return GridRow(
        number=number,
        values=tuple(values),
        hidden=number in sheet.hidden_rows,
        prose=number in sheet.prose,
        formulas=tuple(column for column, cell in cells.items() if cell.formula),
        struck=tuple(column for column, cell in cells.items() if cell.struck),
    )
