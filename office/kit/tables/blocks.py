"""Finds the tables on a sheet: one below the other or side by side, each under its caption."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import cached_property
from hashlib import sha256
from itertools import pairwise, takewhile
from typing import TYPE_CHECKING

from office.kit.tables.grid import letter
from office.kit.tables.names import is_person
from office.kit.tables.prose import in_columns
from office.kit.tables.review import SKIP
from office.kit.tables.sheet import Sheet
from office.kit.tables.stretches import RUN, is_data, kind_of, stretches, table_and_rest
from office.kit.tables.words import plain, split_marker

if TYPE_CHECKING:
    from office.kit.tables.rows import Row
    from office.kit.tables.schema import Schema, Table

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
    head = numbers[: tops[0]] if tops else numbers
    listed = not tops or sum(bool(kind_of(sheet, row)) for row in head) > RUN + 1
    found = _unheaded(sheet, stretches(sheet, head), schema) if listed else []
    for at, end in pairwise([*tops, len(numbers)]):
        above = head if at == tops[0] and not listed else _caption_rows(sheet, numbers[:at])
        own, *others = table_and_rest(sheet, numbers[at:end])
        if schema.unbroken or not others or _has_names(sheet, own) == _has_names(sheet, others[0]):
            own, others = numbers[at:end], []
        found += _side_by_side(_block(sheet, own, above)) + _unheaded(sheet, others, schema)
    return found


def _has_names(sheet: Sheet, rows: list[int]) -> bool:
    kinds = [kind for row in rows if (kind := kind_of(sheet, row))]
    return 3 * kinds.count("person") > len(kinds)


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


def _continues(sheet: Sheet, top: int, down: int) -> bool:
    """Whether a row below the headings holds more of them: `Nam` and `Nữ` under `Năm sinh`."""
    upper, lower = sheet.texts(top), sheet.texts(top + down)
    areas = [sheet.area(top, column) for column in upper]
    if any(area and area.bottom >= top + down for area in areas):
        return True
    if len(lower) < 2 or is_data(list(lower.values())):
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
        listed = sheet.rows[row].prose and texts and split_marker(texts[0])[0][:1] in ("-", "+")
        return not listed and (len(texts) < 2 or (len(texts) == 2 and not is_data(texts)))

    return sorted(takewhile(is_title, reversed(body[-CAPTION_ROWS:])))


def _side_by_side(block: Block) -> list[Block]:
    """Return the halves of a list that is printed in two columns, each under its own title."""
    sheet = block.sheet
    texts = {it: plain(text) for it, text in sheet.texts(block.top).items()}
    firsts = {text: it for it, text in reversed(texts.items())}
    again = [it for it, text in texts.items() if firsts[text] < it and it + 1 in texts]
    again = [it for it in again if firsts[texts[it]] == min(texts) or it - 1 not in block.headings]
    titles, halves = sheet.texts(block.top - 1), []
    for left, right in pairwise([0, *again, max(block.headings) + 1]):
        beside = [text for it, text in titles.items() if len(titles) > 1 and not left <= it < right]
        headings = {it: heading for it, heading in block.headings.items() if left <= it < right}
        caption = [line for line in block.caption if not (again and line in beside)]
        halves.append(Block(sheet, block.top, headings, block.body, caption))
    return halves


def _unheaded(whole: Sheet, parts: list[list[int]], schema: Schema) -> list[Block]:
    """Return tables whose headings are hardly known, or that have none."""
    found = []
    for part in parts:
        sheet = Sheet(whole.id, in_columns(whole.grid, part))
        if rows := [row for row in sheet.rows if sheet.texts(row)]:
            listed = (it for it in rows if not sheet.rows[it].prose and kind_of(whole, it))
            first = rows.index(next(listed, None) or _first_cells(sheet, rows))
            top = _faint_headings(sheet, rows[: first + 1], schema)
            at = min(first, _listed_from(sheet, whole, rows)) if top is None else rows.index(top)
            found.append(_block(sheet, rows[at:], rows[:at], headed=top is not None))
    return found


def _first_cells(sheet: Sheet, rows: list[int]) -> int:
    """Return the first row of several cells, or else the first below titles in capitals."""
    wide = (it for it in rows if len(sheet.texts(it)) > 1 and not sheet.rows[it].prose)
    small = (it for it in rows if not "".join(sheet.texts(it).values()).isupper())
    return next(wide, None) or next(small, rows[0])


def _listed_from(sheet: Sheet, whole: Sheet, rows: list[int]) -> int:
    made = (at for at, it in enumerate(rows) if whole.rows[it].prose and not sheet.rows[it].prose)
    return next(made, len(rows))


def _faint_headings(sheet: Sheet, rows: list[int], schema: Schema) -> int | None:
    """Return the row of words above the first record, the last of `rows`, that heads its cells."""
    words = {it: list(sheet.texts(it).values()) for it in rows[-5:] if not sheet.rows[it].prose}
    wide = {it: texts for it, texts in words.items() if len(texts) > 1 and not is_data(texts)}
    tables = [table for table in schema.tables.values() if table.unnamed]
    for row, texts in wide.items():
        if any(table.exact(text) for table in tables for text in texts):
            return row
    above = wide.get(rows[-2], []) if len(rows) > 1 else []
    fits = len(above) >= max(2, len(sheet.texts(rows[-1])) - 1)
    return rows[-2] if fits and not re.search(r"\d", "".join(above)) else None
