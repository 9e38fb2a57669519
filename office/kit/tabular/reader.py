"""Reads the tables of a file's sheets according to an import's schema."""

from collections.abc import Iterable

from office.kit.tabular.blocks import CAPTION_ROWS, SAMPLE, Block, find_blocks
from office.kit.tabular.columns import assign_columns, match_headings
from office.kit.tabular.exclusions import exclude_non_records
from office.kit.tabular.findings import Findings
from office.kit.tabular.grid import Grid, column_letter
from office.kit.tabular.paragraphs import paragraph_table
from office.kit.tabular.problems import Problem
from office.kit.tabular.records import build_rows
from office.kit.tabular.review import SKIP, SeenColumn, SeenTable
from office.kit.tabular.schema import Schema
from office.kit.tabular.selection import choose_tables
from office.kit.tabular.sheet import Sheet
from office.kit.tabular.ticks import read_ticks, tick_columns


def read_tables(grids: Iterable[Grid], findings: Findings) -> list[Block]:
    """Return the tables that are not skipped, in file order, each with all its rows.

    A row that is no data, such as a total, has the reason in `why`. The caller interprets headings
    between rows.
    """
    blocks = [
        block
        for number, grid in enumerate(grids, 1)
        for block in _blocks(Sheet(str(number), grid), findings.schema)
    ]
    choose_tables(blocks, findings)
    for block in blocks:
        table = findings.schema.tables.get(block.table)
        if table and table.needed:
            _read(block, findings)
        findings.tables.append(_summarize(block, tabular=table is None or bool(table.needed)))
    findings.covers += [line for block in blocks if _is_cover(block) for line in _lines(block)]
    read = [block for block in blocks if block.table != SKIP]
    for sheet in {block.sheet.id: block.sheet for block in read}.values():
        findings.problems += _sheet_problems(sheet.grid)
    return read


def _blocks(sheet: Sheet, schema: Schema) -> list[Block]:
    """Return a sheet's tables. If none has the needed columns, try its numbered paragraphs."""
    blocks = find_blocks(sheet, schema)
    for table in (table for table in schema.tables.values() if table.paragraphs):
        lacking = all(
            table.missing({*match_headings(candidate, table).values()}) for candidate in blocks
        )
        if lacking and (block := paragraph_table(sheet, table)):
            return [block]
    return blocks


def _is_cover(block: Block) -> bool:
    """Return whether a block is only visible text that heads no table, such as a cover page."""
    return block.table == SKIP and not (block.why or block.form or block.sheet.grid.hidden)


def _lines(block: Block) -> list[str]:
    return block.caption + block.sheet.lines(block.body[:CAPTION_ROWS])


def _read(block: Block, findings: Findings) -> None:
    ticks = tick_columns(block, findings.schema.tables[block.table])
    assign_columns(block, findings, ticks)
    if not findings.schema.tables[block.table].missing(set(block.fields.values())):
        block.rows = build_rows(block, findings)
        exclude_non_records(block)
        read_ticks(block, ticks)


def _sheet_problems(grid: Grid) -> list[Problem]:
    problems = [
        Problem(key="office.import.recoded", sheet=grid.name, values={"value": encoding})
        for encoding in grid.recoded
    ]
    return problems + [Problem(key="office.import.sheet_hidden", sheet=grid.name)] * grid.hidden


def _summarize(block: Block, *, tabular: bool) -> SeenTable:
    aside = {row.number for row in block.rows if row.why == "headings"}  # (1) (2) (3)
    fullest = sorted(
        block.body[:SAMPLE], key=lambda row: (row in aside, -len(block.sheet.texts(row)))
    )

    def column(index: int) -> SeenColumn:
        cells = filter(None, (block.sheet.texts(row).get(index) for row in fullest))
        field = block.fields.get(index, SKIP)
        sample = next(cells, "")[:80]
        return SeenColumn(
            block.column_id(index), column_letter(index), block.heading(index), field, sample
        )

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
