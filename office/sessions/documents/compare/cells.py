"""Finds the row and the column of each changed cell of a table.

Tables are read from where the words are printed, so a PDF and a Word file are treated alike.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from office.sessions.documents.compare.locations import WordFinder
from office.sessions.documents.compare.reflow import Pages
from office.sessions.documents.compare.rules import CellChange, ClauseDiff, Fate, Fragment
from office.sessions.documents.compare.words import Words, headers_of, read_page, text_of

_FIGURE = re.compile(r"[-+]?\d[\d.,/ ]*%?")
_NAME = re.compile(r"(?![IVX]+\.?$).*[^\W\d]{2}")  # not the number of a row
_NO_TABLE = re.compile(r"(?i:cộng h(?:òa|oà) xã hội|nơi nhận:)|Số ?:|(?:TM\. |KT\. )?CHỦ TỊCH")

Row = list[Words]  # its paragraphs, from the left


class Cell(Struct, eq=False):
    row: str
    column: str
    page: int
    y: int  # of its row


class _Content(NamedTuple):
    """A cell's words in one version, and whether the other version lacks any of them."""

    cell: Cell
    text: str
    differs: bool


def with_cells(
    diffs: Sequence[ClauseDiff], old: Words, old_pages: Pages, new: Words, new_pages: Pages
) -> list[ClauseDiff]:
    was, now = _Side(old, old_pages), _Side(new, new_pages)
    results = []
    for diff in diffs:
        before, lost_text = was.read([] if diff.fate is Fate.MOVED else diff.before)
        after, gained_text = now.read(diff.after)
        cells = list(_changes(before, after))
        only_cells = not (lost_text or gained_text)
        results.append(replace(diff, cells=cells, only_cells=only_cells) if cells else diff)
    return results


class _Side:
    def __init__(self, words: Words, pages: Pages) -> None:
        self._finder, self._cells = WordFinder(words), _cells_by_word(pages)

    def read(self, fragments: Sequence[Fragment]) -> tuple[list[_Content], bool]:
        if not (self._cells and fragments):
            return [], any(differs for _, differs in fragments)
        marked, offset = set(self._finder.marked(fragments)), self._finder.start
        texts: dict[Cell | None, list[str]] = {}
        differing: set[Cell | None] = set()
        for text in "".join(text for text, _ in fragments).split():
            offset += len(text)
            word = self._finder.word_before(offset)
            cell = self._cells.get((word.page, word.index))
            texts.setdefault(cell, []).append(text)
            if word in marked:
                differing.add(cell)
        contents = [
            _Content(cell, " ".join(words), cell in differing)
            for cell, words in texts.items()
            if cell
        ]
        return contents, None in differing


def _changes(old: Sequence[_Content], new: Sequence[_Content]) -> Iterator[CellChange]:
    """Pair a clause's cells by their row and column, and yield those that differ."""
    was, now = _by_name(old), _by_name(new)
    if len(was) == len(now) == 1:  # the comparison has paired them, even if their row was renamed
        was = dict(zip(now, old, strict=True))
    for name, content in (was | now).items():
        sides = was.get(name), now.get(name)
        texts = [side.text if side else "" for side in sides]
        if any(side and side.differs for side in sides) and texts[0] != texts[1]:
            cell = content.cell
            yield CellChange(cell.row, cell.column, texts[0], texts[1], cell.page, cell.y)


def _by_name(contents: Sequence[_Content]) -> dict[tuple[str, str, int], _Content]:
    """Key cells by their row, their column, and how many before them have the same."""
    seen: Counter[tuple[str, str]] = Counter()
    results = {}
    for content in contents:
        name = content.cell.row, content.cell.column
        results[*name, seen[name]] = content
        seen[name] += 1
    return results


def _cells_by_word(pages: Pages) -> Mapping[tuple[int, int], Cell]:
    read = [read_page(*page) for page in enumerate(pages, 1)]
    running = set(headers_of(read))
    cells: dict[tuple[int, int], Cell] = {}
    head: Row = []
    for page in read:
        for rows in _tables([words for words in page if text_of(words) not in running]):
            size = _rows_of_head(rows)
            head = [words for row in rows[:size] for words in row] or head
            for row in rows[size:]:
                cells.update(_cells_of_row(row, head))
    return cells


def _cells_of_row(row: Row, head: Row) -> Iterator[tuple[tuple[int, int], Cell]]:
    top = min(words[0].top for words in row)
    for words in row:
        cell = Cell(_row_name(row), _column_name(words, row, head), words[0].page, top)
        yield from (((word.page, word.index), cell) for word in words)


def _tables(page: Sequence[Words]) -> Iterator[list[Row]]:
    """Yield each run of rows with several cells, except a letterhead and a signature."""
    rows: list[Row] = []
    bottom = 0
    for words in sorted(page, key=lambda words: words[0].top):
        if not rows or words[0].middle > bottom:
            rows.append([])
        rows[-1].append(words)
        bottom = max(bottom, words[-1].bottom)
    table: list[Row] = []
    for row in (*rows, []):
        if len(row) > 1 and not any(_NO_TABLE.match(text_of(words)) for words in row):
            table.append(sorted(row, key=_left))
        elif table:
            yield table
            table = []


def _rows_of_head(rows: Sequence[Row]) -> int:
    """Return how many rows are column titles. A table that goes on from above may have none."""
    if _has_figure(rows[0][:1]) or (_has_figure(rows[0]) and not _has_years(rows[0])):
        return 0
    # A second row of titles leaves the first column empty.
    is_divided = rows[1:] and _left(rows[1][0]) > _right(rows[0][0]) and len(rows) > 2
    return 2 if is_divided and (not _has_figure(rows[1]) or _has_years(rows[1])) else 1


def _has_figure(row: Row) -> bool:
    return any(_FIGURE.fullmatch(text_of(words)) for words in row)


def _has_years(row: Row) -> bool:
    figures = (text for text in map(text_of, row) if _FIGURE.fullmatch(text))
    return all(re.fullmatch(r"20\d\d", text) for text in figures)


def _row_name(row: Row) -> str:
    """Return the text of a row's first cell with words, or else of its first cell."""
    first = next((words for words in row if _NAME.match(text_of(words))), row[0])
    return _text_above_and_below(first, row)


def _column_name(words: Words, row: Row, head: Row) -> str:
    """Return the title of a cell's column, or "" if that cannot be told."""
    if len(head) == len(row) and all(map(_is_one_level, (head, row))):
        return text_of(head[row.index(words)])  # a figure need not stand below its title
    return _text_above_and_below(words, head)


def _is_one_level(row: Row) -> bool:
    return all(_right(words) < _left(after) for words, after in pairwise(row))


def _text_above_and_below(words: Words, row: Row) -> str:
    stacked = (
        other for other in row if _left(other) < _right(words) and _left(words) < _right(other)
    )
    return " ".join(map(text_of, sorted(stacked, key=lambda other: other[0].top)))


def _left(words: Words) -> int:
    return min(word.left for word in words)


def _right(words: Words) -> int:
    return max(word.right for word in words)
