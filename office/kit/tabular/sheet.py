"""A view of a grid with normalised text and look-up of merged cells."""

import re
from bisect import bisect_left, bisect_right

from office.kit.tabular.cells import format_value
from office.kit.tabular.grid import Area, Grid, Moment


class Sheet:
    """One sheet of an imported file. Rows count from 1 and columns from 0."""

    def __init__(self, id: str, grid: Grid) -> None:
        self.id = id
        self.grid = grid
        self.name = grid.name
        self.rows = {row.number: row for row in grid.rows}
        self._texts: dict[int, dict[int, str]] = {}
        self._areas: dict[int, list[Area]] = {}
        numbers = list(self.rows)
        for area in grid.merged:
            for row in numbers[bisect_left(numbers, area.top) : bisect_right(numbers, area.bottom)]:
                self._areas.setdefault(row, []).append(area)

    def value(self, row: int, column: int) -> object:
        """Return a cell's value, with dates and times as Python's own types, or None if empty."""
        values = self.rows[row].values if row in self.rows else ()
        value = values[column] if column < len(values) else None
        return value.native() if isinstance(value, Moment) else value

    def texts(self, row: int) -> dict[int, str]:
        if row not in self._texts:
            width = len(self.rows[row].values) if row in self.rows else 0
            cells = (format_value(self.value(row, column)) for column in range(width))
            self._texts[row] = {column: text for column, text in enumerate(cells) if text}
        return self._texts[row]

    def area(self, row: int, column: int) -> Area | None:
        return next(
            (area for area in self._areas.get(row, ()) if area.left <= column <= area.right), None
        )

    def covering(self, row: int, column: int) -> str:
        area = self.area(row, column)
        row, column = (area.top, area.left) if area else (row, column)
        return self.texts(row).get(column, "")

    def lines(self, rows: list[int]) -> list[str]:
        """Return every line of these rows' cells, as a letterhead has several in one."""
        lines: list[str] = []
        for row in rows:
            texts = list(self.texts(row).values())
            if len(texts) == 2 and texts[1][0].isdigit():  # a label and its value
                lines.append(" ".join(texts))
                continue
            for cell in (self.value(row, column) for column in self.texts(row)):
                lines += (
                    re.split(r"[\n\t]| {3,}", cell)
                    if isinstance(cell, str)
                    else [format_value(cell)]
                )
        return list(filter(None, map(format_value, lines)))
