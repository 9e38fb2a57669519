"""Makes columns of a list that was typed as paragraphs: number, hours, text."""

from msgspec.structs import replace

from office.kit.tabular.cells import format_value
from office.kit.tabular.grid import Grid, GridRow
from office.kit.tabular.names import is_person
from office.kit.tabular.times import split_hours
from office.kit.tabular.words import split_marker


def in_columns(grid: Grid, numbers: list[int]) -> Grid:
    """Return these rows with list lines split into columns, if they outnumber table rows."""
    wanted = set(numbers)
    selected = tuple(row for row in grid.rows if row.number in wanted)
    rows: list[GridRow] = []
    for row in selected:
        above = rows[-1].values if rows and not rows[-1].prose else ("",) * 3
        # An hour on a line of its own belongs to the line below.
        hours = (
            format_value(rows.pop().values[1]) if row.prose and above[1] and not above[2] else ""
        )
        rows.append(_split(row, hours) if row.prose else replace(row, prose=True))
    if sum(not row.prose for row in rows) > sum(not row.prose for row in selected):
        return replace(grid, rows=tuple(rows), merged=())
    return replace(grid, rows=selected)


def cells_of(line: str) -> tuple[str, str, str] | None:
    """Split a list's line into its number, its hours and its text. Return None for other lines."""
    marker, rest = split_marker(line)
    hours, rest = split_hours(rest)
    return (marker, hours, rest) if marker or hours or is_person(rest) else None


def _split(row: GridRow, hours: str) -> GridRow:
    line = " ".join(map(format_value, row.values)).strip()
    marker, line_hours, rest = cells_of(line) or ("", "", line)
    if not (hours or cells_of(line)):
        return row
    return replace(
        row, values=(marker, line_hours or hours, rest), prose=False, struck=row.struck and (2,)
    )
