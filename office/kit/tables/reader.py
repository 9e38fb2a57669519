"""Reads the tables of some sheets by an import's rules."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.tables.blocks import CAPTION_ROWS, SAMPLE, blocks_in
from office.kit.tables.choosing import choose_tables
from office.kit.tables.columns import assign_columns
from office.kit.tables.grid import letter
from office.kit.tables.problems import Problem
from office.kit.tables.records import rows_of
from office.kit.tables.review import SKIP, SeenColumn, SeenTable
from office.kit.tables.sheet import Sheet
from office.kit.tables.sifting import sift

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.kit.tables.blocks import Block
    from office.kit.tables.findings import Findings
    from office.kit.tables.grid import Grid


def read_tables(grids: Iterable[Grid], findings: Findings) -> list[Block]:
    """Return the tables that are read, in the files' order, each with all its rows.

    A row with a `why` is no record. What a heading between rows means is the import's to say.
    """
    blocks = [
        it
        for no, grid in enumerate(grids, 1)
        for it in blocks_in(Sheet(str(no), grid), findings.schema)
    ]
    choose_tables(blocks, findings)
    for block in blocks:
        table = findings.schema.tables.get(block.table)
        if table and table.needed:
            _read(block, findings)
        findings.tables.append(_seen(block, tabular=table is None or bool(table.needed)))
    findings.covers += [line for block in blocks if _is_cover(block) for line in _lines(block)]
    read = [block for block in blocks if block.table != SKIP]
    for sheet in {block.sheet.id: block.sheet for block in read}.values():
        findings.problems += _remarks(sheet.grid)
    return read


def _is_cover(block: Block) -> bool:
    return block.table == SKIP and not (block.why or block.form or block.sheet.grid.hidden)


def _lines(block: Block) -> list[str]:
    return block.caption + block.sheet.lines(block.body[:CAPTION_ROWS])


def _read(block: Block, findings: Findings) -> None:
    assign_columns(block, findings)
    if not findings.schema.tables[block.table].missing(set(block.fields.values())):
        block.rows = rows_of(block, findings)
        sift(block)


def _remarks(grid: Grid) -> list[Problem]:
    told = [
        Problem(key="office.import.recoded", sheet=grid.name, values={"value": encoding})
        for encoding in grid.recoded
    ]
    return told + [Problem(key="office.import.sheet_hidden", sheet=grid.name)] * grid.hidden


def _seen(block: Block, *, tabular: bool) -> SeenTable:
    aside = {row.number for row in block.rows if row.why == "headings"}  # (1) (2) (3)
    fullest = sorted(block.body[:SAMPLE], key=lambda it: (it in aside, -len(block.sheet.texts(it))))

    def column(at: int) -> SeenColumn:
        cells = filter(None, (block.sheet.texts(row).get(at) for row in fullest))
        field, sample = block.fields.get(at, SKIP), next(cells, "")[:80]
        return SeenColumn(block.column_id(at), letter(at), block.heading(at), field, sample)

    return SeenTable(
        id=block.id,
        sheet=block.sheet.name,
        row=block.top,
        table=block.table,
        columns=tuple(map(column, block.headings)) if tabular else (),
        count=len(block.body),
        signature=block.signature,
        remembered=block.remembered,
        why=f"office.left_out.{block.why or 'unknown'}" if block.table == SKIP else "",
    )
