"""Finds the tables on a sheet: one below the other or side by side, each under its caption."""

import re
from dataclasses import dataclass, field
from functools import cached_property
from hashlib import sha256
from itertools import pairwise, takewhile

from office.kit.tabular.boundaries import RUN, classify_row, is_data, split_lists, table_and_rest
from office.kit.tabular.grid import column_letter
from office.kit.tabular.names import is_person
from office.kit.tabular.prose import in_columns
from office.kit.tabular.review import SKIP
from office.kit.tabular.rows import Row
from office.kit.tabular.schema import Schema, Table
from office.kit.tabular.sheet import Sheet
from office.kit.tabular.words import normalize_text, split_marker

CAPTION_ROWS = 12
SAMPLE = 60


@dataclass(eq=False)
class Block:
    """A table on a sheet. `top` and `body` are row numbers.

    `headings` has each column's headings from the top down, which may be none. `table` is its kind
    in the schema, or SKIP for the reason in `why`. `announced` says that a title or the sheet's
    name gave that kind, and `remembered` that a layout saved from an earlier import was used.
    """

    sheet: Sheet
    top: int
    headings: dict[int, tuple[str, ...]]
    body: list[int]
    caption: list[str]
    table: str = SKIP
    fields: dict[int, str] = field(default_factory=dict)
    announced: bool = False
    remembered: bool = False
    why: str = ""
    rows: list[Row] = field(default_factory=list)
    doubtful: set[int] = field(default_factory=set)  # paragraphs that may not be records
    closing: set[int] = field(default_factory=set)  # paragraphs after the end of the list

    @property
    def id(self) -> str:
        return f"t{self.row_id(self.top)}"

    def row_id(self, row: int) -> str:
        return f"{self.sheet.id}.{self._first_letter}{row}"

    @cached_property
    def _first_letter(self) -> str:
        return column_letter(min(self.headings, default=0))

    def column_id(self, column: int) -> str:
        return f"{self.id}.{column_letter(column)}"

    def heading(self, column: int) -> str:
        return " ".join(self.headings[column])

    def sample(self, column: int) -> list[str]:
        """Return a column's non-empty texts in the first rows of the body."""
        rows = (row for row in self.body[:SAMPLE] if not self.sheet.rows[row].prose)
        return [text for row in rows if (text := self.sheet.texts(row).get(column))]

    @cached_property
    def form(self) -> tuple[str, ...]:
        """The normalized headings, by which two tables of the same layout are recognised."""
        return tuple(
            normalize_text(self.heading(column))
            for column in self.headings
            if self.headings[column]
        )

    @property
    def signature(self) -> str:
        """Return a hash that identifies this layout in later files, ignoring title numbers."""
        placed = [
            (column, normalize_text(self.heading(column)))
            for column in self.headings
            if self.headings[column]
        ]
        title = re.sub(r"\d+", "", normalize_text(" ".join([self.sheet.name, *self.caption[-1:]])))
        return sha256(
            repr((title, placed, 0 if placed else len(self.headings))).encode()
        ).hexdigest()[:32]


def find_blocks(sheet: Sheet, schema: Schema) -> list[Block]:
    """Return a sheet's tables: one for each row of headings, and the lists that have none."""
    numbers = list(sheet.rows)
    headed = {index for index, row in enumerate(numbers) if _is_heading_row(sheet, row, schema)}
    tops = [
        index
        for index in sorted(headed)
        if not (index - 1 in headed and _continues(sheet, numbers[index - 1], 1))
    ]
    head = numbers[: tops[0]] if tops else numbers
    is_list = not tops or sum(bool(classify_row(sheet, row)) for row in head) > RUN + 1
    blocks = _blocks_without_header(sheet, split_lists(sheet, head), schema) if is_list else []
    for index, end in pairwise([*tops, len(numbers)]):
        before = numbers[max(index - CAPTION_ROWS, 0) : index]
        above = head if index == tops[0] and not is_list else _caption_rows(sheet, before)
        table_rows, *others = table_and_rest(sheet, numbers[index:end])
        is_one_table = (
            schema.unbroken
            or not others
            or _has_names(sheet, table_rows) == _has_names(sheet, others[0])
        )
        if is_one_table:
            table_rows = numbers[index:end]
            others = []
        blocks += _side_by_side(_block(sheet, table_rows, above))
        blocks += _blocks_without_header(sheet, others, schema)
    return blocks


def _has_names(sheet: Sheet, rows: list[int]) -> bool:
    kinds = [kind for row in rows if (kind := classify_row(sheet, row))]
    return 3 * kinds.count("person") > len(kinds)


def _is_heading_row(sheet: Sheet, row: int, schema: Schema) -> bool:
    texts = list(sheet.texts(row).values())
    if sheet.rows[row].prose or not texts or texts[0][0].isdigit():
        return False
    tables = (table for table in schema.tables.values() if table.needed)
    return not any(map(is_person, texts)) and any(_is_header_of(table, texts) for table in tables)


def _is_header_of(table: Table, texts: list[str]) -> bool:
    fields = {name for text in texts if (name := table.field_of(text))}
    exact = {name for text in texts if (name := table.exact(text))}
    dated = any(re.search(r"\d[/:h]\d", text) for text in texts[:3])
    if dated or len(fields) < 2:
        return False
    whole = not table.missing(fields) and (len(exact) > 1 or 2 * len(fields) > len(texts))
    return bool(exact) and (whole or len(exact) > 2 or "order" in exact)


def _continues(sheet: Sheet, top: int, down: int) -> bool:
    """Return whether the row `down` rows below the heading row `top` holds more headings.

    An example is `Nam` and `Nữ` under `Năm sinh`.
    """
    upper = sheet.texts(top)
    lower = sheet.texts(top + down)
    areas = [sheet.area(top, column) for column in upper]
    if any(area and area.bottom >= top + down for area in areas):
        return True
    if len(lower) < 2 or is_data(list(lower.values())):
        return False
    # The heading "Số TT" is sometimes split over two rows.
    halves = normalize_text(f"{upper[min(upper)]} {lower.get(min(upper))}") == "so tt"
    return halves or (min(upper) not in lower and bool(lower.keys() - upper.keys()))


def _block(sheet: Sheet, rows: list[int], above: list[int], *, headed: bool = True) -> Block:
    """Return a table of these rows. With `headed`, its first one to three rows are headings."""
    top = rows[0]
    further = takewhile(lambda down: _continues(sheet, top, down), (1, 2))
    heads = [top, *(top + down for down in further)] if headed else []
    columns = sorted({column for row in rows for column in sheet.texts(row)})
    headings = {
        column: tuple(dict.fromkeys(filter(None, (sheet.covering(row, column) for row in heads))))
        for column in columns
    }
    return Block(
        sheet, top, headings, [row for row in rows if row not in heads], sheet.lines(above)
    )


def _caption_rows(sheet: Sheet, body: list[int]) -> list[int]:
    """Return the trailing rows of the previous table that are titles, not records."""

    def is_title(row: int) -> bool:
        texts = list(sheet.texts(row).values())
        is_bullet = sheet.rows[row].prose and texts and split_marker(texts[0])[0][:1] in ("-", "+")
        return not is_bullet and (len(texts) < 2 or (len(texts) == 2 and not is_data(texts)))

    return sorted(takewhile(is_title, reversed(body)))


def _side_by_side(block: Block) -> list[Block]:
    """Split a block whose headings repeat into the tables that stand side by side.

    Each keeps its own title. A block without repeated headings gives one table.
    """
    sheet = block.sheet
    texts = {column: normalize_text(text) for column, text in sheet.texts(block.top).items()}
    firsts = {text: column for column, text in reversed(texts.items())}
    repeats = [
        column for column, text in texts.items() if firsts[text] < column and column + 1 in texts
    ]
    leftmost = min(texts, default=0)
    repeats = [
        column
        for column in repeats
        if firsts[texts[column]] == leftmost or column - 1 not in block.headings
    ]
    titles = sheet.texts(block.top - 1)
    halves = []
    for left, right in pairwise([0, *repeats, max(block.headings) + 1]):
        beside = [
            text
            for column, text in titles.items()
            if len(titles) > 1 and not left <= column < right
        ]
        headings = {
            column: block.headings[column]
            for column in range(left, right)
            if column in block.headings
        }
        caption = [line for line in block.caption if not (repeats and line in beside)]
        halves.append(Block(sheet, block.top, headings, block.body, caption))
    return halves


def _blocks_without_header(whole: Sheet, parts: list[list[int]], schema: Schema) -> list[Block]:
    """Return the tables with unrecognised or missing headings."""
    blocks = []
    for part in parts:
        sheet = Sheet(whole.id, in_columns(whole.grid, part))
        if rows := [row for row in sheet.rows if sheet.texts(row)]:
            records = (
                row for row in rows if not sheet.rows[row].prose and classify_row(whole, row)
            )
            first = rows.index(next(records, None) or _first_cells(sheet, rows))
            top = _guess_header_row(sheet, rows[: first + 1], schema)
            index = min(first, _listed_from(sheet, whole, rows)) if top is None else rows.index(top)
            blocks.append(_block(sheet, rows[index:], rows[:index], headed=top is not None))
    return blocks


def _first_cells(sheet: Sheet, rows: list[int]) -> int:
    wide = (row for row in rows if len(sheet.texts(row)) > 1 and not sheet.rows[row].prose)
    small = (row for row in rows if not "".join(sheet.texts(row).values()).isupper())
    return next(wide, None) or next(small, rows[0])


def _listed_from(sheet: Sheet, whole: Sheet, rows: list[int]) -> int:
    """Return the index of the first paragraph that was split into columns, or the row count."""
    split_rows = (
        index
        for index, row in enumerate(rows)
        if whole.rows[row].prose and not sheet.rows[row].prose
    )
    return next(split_rows, len(rows))


def _guess_header_row(sheet: Sheet, rows: list[int], schema: Schema) -> int | None:
    """Return the likely header row above the first record, which is the last of `rows`."""
    words = {row: list(sheet.texts(row).values()) for row in rows[-5:] if not sheet.rows[row].prose}
    wide = {row: texts for row, texts in words.items() if len(texts) > 1 and not is_data(texts)}
    tables = [table for table in schema.tables.values() if table.unnamed]
    for row, texts in wide.items():
        if any(table.exact(text) for table in tables for text in texts):
            return row
    above = wide.get(rows[-2], []) if len(rows) > 1 else []
    fits = len(above) >= max(2, len(sheet.texts(rows[-1])) - 1)
    return rows[-2] if fits and not re.search(r"\d", "".join(above)) else None
