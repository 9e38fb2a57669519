"""Removes the invisible columns of a Word table, so that it is read as it looks.

Each cell border in any row starts a column of the table's grid, which the other rows span. So a
border that was dragged slightly out of line makes a column too narrow to see.
"""

from itertools import accumulate
from xml.etree.ElementTree import Element

from office.kit.tabular.formats.docx_paragraphs import find_nearest
from office.kit.tabular.formats.markup import child, integer, setting, twips

NARROWEST = 113  # twips, or 2 mm


def merge_near_borders(table: Element) -> None:
    """Remove the grid's narrow columns in place, unless a cell would be left without a column."""
    grid = child(table, "tblGrid")
    columns = grid.findall("gridCol")
    widths = [max(0, twips(column.get("w"))) for column in columns]
    kept = [width >= NARROWEST for width in widths]
    if all(kept) or not any(kept):
        return
    spans = [span for row in find_nearest(table, "tr") for span in _spans_in(row)]
    for _, start, end, is_cell in spans:
        if is_cell and start < len(kept) and not any(kept[start:end]):
            kept[start] = True
    new_place = [0, *accumulate(kept)]
    for element, start, end, _ in spans:
        if element is not None and end <= len(kept):
            element.set("val", str(new_place[end] - new_place[start]))
    for column, is_kept in zip(columns, kept, strict=True):
        if not is_kept:
            grid.remove(column)


def _spans_in(row: Element) -> list[tuple[Element | None, int, int, bool]]:
    """Return the gap before a row and each of its cells.

    Each is the element that states its span, its first column, its end, and whether it is a cell.
    """
    end = max(0, integer(setting(row, "trPr/gridBefore")))
    spans = [(row.find("trPr/gridBefore"), 0, end, False)]
    for cell in find_nearest(row, "tc"):
        start, end = end, end + max(1, integer(setting(cell, "tcPr/gridSpan")))
        spans.append((cell.find("tcPr/gridSpan"), start, end, True))
    return spans
