"""The intermediate workbook that every parser fills: cells with their fonts."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from office.kit.old_fonts import Run
from office.kit.tabular.formats.cell_indices import write_indices
from office.kit.tabular.grid import Area, Value
from office.kit.tabular.limits import CELLS_LIMIT, CONTENT_LIMIT, MB
from office.kit.tabular.problems import Unreadable

ALL_COLUMNS = 16_384
ALL_ROWS = 1_048_576


class Font(NamedTuple):
    name: str = ""
    struck: bool = False
    bold: bool = False
    italic: bool = False
    underlined: bool = False
    shift: str = ""  # raised or lowered
    caps: bool = False
    small_caps: bool = False

    @property
    def in_capitals(self) -> bool:
        return self.caps or self.small_caps


PLAIN = Font()
Span = tuple[str, Font]


class Cell(NamedTuple):
    """Either `runs` of text or another `value`."""

    value: Value = None
    runs: tuple[Run, ...] = ()
    struck: bool = False
    formula: bool = False

    def is_filled(self) -> bool:
        return bool(self.runs) or self.value is not None or self.formula


def text_cell(spans: Iterable[Span]) -> Cell:
    """Return a text cell, struck through if all its visible text is."""
    spans = [span for span in spans if span[0]]
    struck = [font.struck for text, font in spans if text.strip()]
    if not struck:
        return Cell()
    runs = tuple(Run(text, font.name) for text, font in write_indices(spans))
    return Cell(runs=runs, struck=all(struck))


def join_spans(lines: Iterable[list[Span]], between: str) -> list[Span]:
    """Join the non-empty lines into one list of spans, with `between` as the separator."""
    return [span for line in lines if line for span in ((between, PLAIN), *line)][1:]


def cell_of(value: Value, font: Font = PLAIN) -> Cell:
    if isinstance(value, str):
        return text_cell([(value, font)])
    return Cell(value, struck=font.struck)


@dataclass
class Book:
    """A file's sheets. `name` is the default sheet name."""

    name: str
    sheets: list[Sheet] = field(default_factory=list)
    has_pictures: bool = False
    _cells: int = 0
    _letters: int = 0

    def add_sheet(self, name: str = "", *, hidden: bool = False) -> Sheet:
        self.sheets.append(Sheet(self, name or self.name, hidden))
        return self.sheets[-1]

    def count(self, cells: int = 0, letters: int = 0) -> None:
        """Enforce the size limits: a few bytes can declare any number of repeated cells."""
        self._cells += cells
        self._letters += letters
        if self._cells > CELLS_LIMIT:
            raise Unreadable("office.import.file_too_many_cells", limit=CELLS_LIMIT)
        if self._letters > CONTENT_LIMIT:
            raise Unreadable("office.import.file_too_much_content", limit=CONTENT_LIMIT // MB)


@dataclass
class Sheet:
    """A sheet's filled cells by row (from 1) and column (from 0).

    `prose` has the rows that are paragraphs outside any table.
    """

    book: Book
    name: str
    hidden: bool
    rows: dict[int, dict[int, Cell]] = field(default_factory=dict)
    merged: list[Area] = field(default_factory=list)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    prose: set[int] = field(default_factory=set)

    def put(self, row: int, column: int, cell: Cell) -> None:
        """Store one cell, unless it is empty."""
        if cell.is_filled():
            self.fill(range(row, row + 1), range(column, column + 1), cell)

    def fill(self, rows: range, columns: range, cell: Cell) -> None:
        """Store the same cell in a whole range, counting it against the book's limit."""
        if rows.start < 1 or rows.stop > 2**31 or columns.start < 0:
            raise ValueError("a cell outside the sheet")
        self.book.count(cells=len(rows) * len(columns))
        for row in rows:
            self.rows.setdefault(row, {}).update(dict.fromkeys(columns, cell))

    def merge(self, row: int, column: int, height: int, width: int) -> None:
        """Record a merged area, unless it is a single cell."""
        if height > 1 or width > 1:
            self.merged.append(Area(row, column, row + height - 1, column + width - 1))

    def put_prose(self, row: int, cell: Cell) -> None:
        self.put(row, 0, cell)
        self.prose.add(row)

    def hide_columns(self, first: int, count: int) -> None:
        self.hidden_columns.update(range(max(first, 0), min(first + count, ALL_COLUMNS)))
