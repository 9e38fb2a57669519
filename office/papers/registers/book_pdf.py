"""Draws a register on landscape A4 pages. It is slow to import and to run, so only jobs use it."""

from collections.abc import Sequence
from functools import cache
from typing import TYPE_CHECKING

from office.kit.pdf import SERIF, A4PdfWriter
from office.kit.tabular.cells import format_value

if TYPE_CHECKING:
    from office.kit.export import Export, Value
    from office.kit.jobs import Job
    from office.kit.lists.exporter import ExportArgs

LEFT, WIDTH, TOP, BOTTOM = 15, 270, 15, 195  # millimetres
LINE, PAD, SIZE = 4.2, 1.2, 8.5
PROGRESS_EVERY = 50  # rows

Cells = list[list[str]]  # the lines of each cell of a row


def as_pdf(book: Export, shares: Sequence[int], job: Job[ExportArgs]) -> bytes:
    """Draw a register, and report the job's progress. `shares` are relative column widths."""
    sheets = _Sheets(book, shares, job.args.language, job.now)
    for number, row in enumerate(book.rows):
        if number % PROGRESS_EVERY == 0:
            job.progress(number, len(book.rows))
        sheets.add(row)
    return sheets.paper.done()


def whole_pdf(book: Export, shares: Sequence[int], language: str, now: int) -> bytes:
    """Draw a register without a job, in a child of `make_file`, so that it is never stored."""
    sheets = _Sheets(book, shares, language, now)
    for row in book.rows:
        sheets.add(row)
    return sheets.paper.done()


class _Sheets:
    def __init__(self, book: Export, shares: Sequence[int], language: str, now: int) -> None:
        self.paper, self._book = A4PdfWriter(language, book.title, now), book
        self.paper.set_auto_page_break(auto=False)
        self._widths = [WIDTH * share / sum(shares) for share in shares]
        self._wrap = cache(self.paper.broken)  # days, names and senders come again and again
        self._y = self._top_of_rows = 0.0
        self._new_page()

    def add(self, row: Sequence[Value]) -> None:
        """Draw a row. It stays on one page, unless it is longer than a whole page."""
        texts = (entry if isinstance(entry, str) else format_value(entry) for entry in row)
        pairs = zip(texts, self._widths, strict=True)
        cells = [self._wrap(text, width - 2 * PAD) if text else [] for text, width in pairs]
        while any(cells):
            room = int((BOTTOM - self._y - 2 * PAD) // LINE)
            if max(map(len, cells)) > room and self._y > self._top_of_rows:
                self._new_page()
            else:
                self._draw([lines[:room] for lines in cells])
                cells = [lines[room:] for lines in cells]

    def _new_page(self) -> None:
        paper, book = self.paper, self._book
        paper.add_page(orientation="landscape")
        paper.write_in(SERIF, 13, bold=True)
        self._write(LEFT, TOP - 3, WIDTH, book.title.upper(), "C")
        paper.write_in(SERIF, SIZE)
        self._write(LEFT, TOP + 3, WIDTH, book.note, "C")
        self._write(LEFT, BOTTOM + 3, WIDTH, str(paper.page), "C")
        paper.write_in(SERIF, SIZE, bold=True)
        self._y, pairs = TOP + 10, zip(book.headings, self._widths, strict=True)
        self._draw([paper.broken(text, width - 2 * PAD) for text, width in pairs])
        paper.write_in(SERIF, SIZE)
        self._top_of_rows = self._y

    def _draw(self, cells: Cells) -> None:
        x, height = float(LEFT), max(map(len, cells)) * LINE + 2 * PAD
        for lines, width in zip(cells, self._widths, strict=True):
            self.paper.rect(x, self._y, width, height)
            for number, line in enumerate(lines):
                self._write(x + PAD, self._y + PAD + number * LINE, width - 2 * PAD, line)
            x += width
        self._y += height

    def _write(self, x: float, y: float, width: float, line: str, align: str = "L") -> None:
        self.paper.set_xy(x, y)
        self.paper.put(width, LINE, line, align)
