"""Makes columns of a list that was typed as paragraphs: number, hours, text."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from office.tables.cells import written
from office.tables.names import is_person
from office.tables.times import split_hours
from office.tables.words import split_marker

if TYPE_CHECKING:
    from office.tables.grid import Grid, GridRow


def in_columns(grid: Grid) -> Grid:
    """Return the grid with its listed lines as rows, unless its tables hold more than they do."""
    rows = tuple(_split(row) if row.prose else row for row in grid.rows)
    tabled = sum(not row.prose for row in grid.rows)
    listed = sum(not row.prose for row in rows) - tabled
    return replace(grid, rows=rows) if listed > tabled else grid


def _split(row: GridRow) -> GridRow:
    marker, rest = split_marker(" ".join(map(written, row.values)).strip())
    hours, rest = split_hours(rest)
    if not (marker or hours or is_person(rest)):
        return row
    return replace(row, values=(marker, hours, rest), prose=False, struck=row.struck and (2,))
