"""Finds the tables on a sheet: one below the other or side by side, each under its caption."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import cached_property
from hashlib import sha256
from itertools import pairwise, takewhile
from typing import TYPE_CHECKING

from office.tables.grid import letter
from office.tables.names import is_person
from office.tables.prose import in_columns
from office.tables.review import SKIP
from office.tables.sheet import Sheet
from office.tables.words import plain, split_marker

if TYPE_CHECKING:
    from office.tables.rows import Row
    from office.tables.schema import Schema, Table

CAPTION_ROWS = 12
SAMPLE = 60


@dataclass(eq=False)
class Block:
    """A table on a sheet; `headings` has each column's from the top down, and may be empty."""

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

    @property
    def id(self) -> str:
        return f"t{self.row_id(self.top)}"

    def row_id(self, row: int) -> str:
        return f"{self.sheet.id}.{letter(min(self.headings, default=0))}{row}"

    def column_id(self, column: int) -> str:
        return f"{self.id}.{letter(column)}"

    def heading(self, column: int) -> str:
        return " ".join(self.headings[column])

    def sample(self, column: int) -> list[str]:
        rows = (row for row in self.body[:SAMPLE] if not self.sheet.rows[row].prose)
        return [text for row in rows if (text := self.sheet.texts(row).get(column))]

    @cached_property
    def form(self) -> tuple[str, ...]:
        return tuple(plain(self.heading(it)) for it in self.headings if self.headings[it])

    @property
    def signature(self) -> str:
        """Return what knows this table again in next session's file, where numbers have changed."""
        placed = [(it, plain(self.heading(it))) for it in self.headings if self.headings[it]]
        called = re.sub(r"\d+", "", plain(" ".join([self.sheet.name, *self.caption[-1:]])))
        return sha256(
            repr((called, placed, 0 if placed else len(self.headings))).encode()
        ).hexdigest()[:32]


def blocks_in(sheet: Sheet, schema: Schema) -> list[Block]:
    numbers = list(sheet.rows)
    tops = [at for at, row in enumerate(numbers) if _is_headings(sheet, row, schema)]
    tops = [at for at in tops if not (at - 1 in tops and _continues(sheet, numbers[at - 1], 1))]
    if not tops:
        return _unrecognised(Sheet(sheet.id, in_columns(sheet.grid)))
    found: list[Block] = []
    for at, end in pairwise([*tops, len(numbers)]):
        above = _caption_rows(sheet, found[-1].body) if found else numbers[:at]
        found += _side_by_side(_block(sheet, numbers[at:end], above))
    return found


def _is_headings(sheet: Sheet, row: int, schema: Schema) -> bool:
    texts = list(sheet.texts(row).values())
    if sheet.rows[row].prose or not texts or texts[0][0].isdigit():
        return False
    tables = (table for table in schema.tables.values() if table.needed)
    return not any(map(is_person, texts)) and any(_heads(table, texts) for table in tables)


def _heads(table: Table, texts: list[str]) -> bool:
    known = {found for text in texts if (found := table.field_of(text))}
    exact = {found for text in texts if (found := table.exact(text))}
    dated = any(re.search(r"\d[/:h]\d", text) for text in texts[:3])
    if dated or len(known) < 2:
        return False
    whole = not table.missing(known) and (len(exact) > 1 or 2 * len(known) > len(texts))
    return bool(exact) and (whole or len(exact) > 2 or "order" in exact)


def _is_data(texts: list[str]) -> bool:
    return any(text[0].isdigit() or is_person(text) for text in texts)


def _continues(sheet: Sheet, top: int, down: int) -> bool:
    """Whether a row below the headings holds more of them: `Nam` and `Nữ` under `Năm sinh`."""
    upper, lower = sheet.texts(top), sheet.texts(top + down)
    areas = [sheet.area(top, column) for column in upper]
    if any(area and area.bottom >= top + down for area in areas):
        return True
    if len(lower) < 2 or _is_data(list(lower.values())):
        return False
    halves = plain(f"{upper[min(upper)]} {lower.get(min(upper))}") == "so tt"
    return halves or (min(upper) not in lower and bool(lower.keys() - upper.keys()))


def _block(sheet: Sheet, rows: list[int], above: list[int], *, headed: bool = True) -> Block:
    top = rows[0]
    further = takewhile(lambda down: _continues(sheet, top, down), (1, 2))
    heads = [top, *(top + down for down in further)] if headed else []
    columns = sorted({column for row in rows for column in sheet.texts(row)})
    headings = {
        column: tuple(dict.fromkeys(filter(None, (sheet.covering(row, column) for row in heads))))
        for column in columns
    }
    return Block(sheet, top, headings, [it for it in rows if it not in heads], sheet.lines(above))


def _caption_rows(sheet: Sheet, body: list[int]) -> list[int]:
    """Return the last rows of the table above that are titles and no records."""

    def is_title(row: int) -> bool:
        texts = list(sheet.texts(row).values())
        return len(texts) < 2 or (len(texts) == 2 and not _is_data(texts))

    return sorted(takewhile(is_title, reversed(body[-CAPTION_ROWS:])))


def _side_by_side(block: Block) -> list[Block]:
    """Return the halves of a list that is printed in two columns."""
    texts = block.sheet.texts(block.top)
    first = plain(texts[min(texts)])
    again = [it for it, text in texts.items() if plain(text) == first and it + 1 in texts][1:]
    halves = (
        {it: heading for it, heading in block.headings.items() if left <= it < right}
        for left, right in pairwise([0, *again, max(block.headings) + 1])
    )
    return [Block(block.sheet, block.top, half, block.body, block.caption) for half in halves]


def _unrecognised(sheet: Sheet) -> list[Block]:
    """Return a table whose headings nobody knows, or that has none."""
    rows = [row for row in sheet.rows if sheet.texts(row)]
    if not rows:
        return []
    cells = [list(sheet.texts(row).values()) for row in rows]
    data = (at for at, it in enumerate(cells) if _is_record(it) and not sheet.rows[rows[at]].prose)
    first = next(data, 0)
    before = cells[first - 1] if first else []
    headed = len(before) >= max(2, len(cells[first]) - 1) and not re.search(r"\d", "".join(before))
    return [_block(sheet, rows[first - headed :], rows[: first - headed], headed=headed)]


def _is_record(texts: list[str]) -> bool:
    return _is_data(texts) or (len(texts) > 1 and not split_marker(texts[0])[1])
