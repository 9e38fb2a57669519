"""Builds rows of fields from a table's cells."""

import re

from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import abbreviate_value
from office.kit.tabular.findings import Findings
from office.kit.tabular.grid import column_letter
from office.kit.tabular.name_columns import part_of_name
from office.kit.tabular.problems import Problem
from office.kit.tabular.review import SKIP
from office.kit.tabular.rows import Cell, Row
from office.kit.tabular.schema import Table
from office.kit.tabular.sheet import Sheet
from office.kit.tabular.words import COMMON, search_words

_INDEX = re.compile(r"(\d[\d.,]{0,5}\w?|[IVX]{1,5}|.)[.)/]?|#REF!")
_DITTO_SIGNS = {'"', "''", "”", "“", "〃", "//", '-"-'}


def build_rows(block: Block, findings: Findings) -> list[Row]:
    table = findings.schema.tables[block.table]
    sheet = block.sheet
    columns: dict[str, list[int]] = {}
    for column, field in block.fields.items():
        columns.setdefault(field, []).append(column)
    columns.get("name", []).sort(key=lambda column: part_of_name(block, column))
    rows: list[Row] = []
    above: dict[str, object] = {}
    for number in block.body:
        texts = {
            column: text for column, text in sheet.texts(number).items() if column in block.headings
        }
        if _is_blank(block, number, texts):
            continue
        cells = {field: _cell(block, table, number, indexes) for field, indexes in columns.items()}
        row = Row(block.row_id(number), block.table, sheet.name, number, cells, findings)
        row.texts = [text for column, text in texts.items() if not _is_index(block, column, text)]
        row.across = _is_across(block, number, texts)
        _resolve_dittos(row, above)
        rows.append(row)
    return rows


def _is_index(block: Block, column: int, text: str) -> bool:
    return block.fields.get(column) == "order" and bool(_INDEX.fullmatch(text))


def _is_blank(block: Block, number: int, texts: dict[int, str]) -> bool:
    formulas = block.sheet.rows[number].formulas
    unknown = (column for column in formulas if block.sheet.value(number, column) is None)
    if any(block.fields.get(column, "order") != "order" for column in unknown):
        return False
    return all(_is_index(block, column, text) for column, text in texts.items())


def _is_across(block: Block, number: int, texts: dict[int, str]) -> bool:
    areas = filter(None, (block.sheet.area(number, column) for column in texts))
    covered = (
        {field for column, field in block.fields.items() if area.left <= column <= area.right}
        for area in areas
    )
    return block.sheet.rows[number].prose or (
        len(texts) < 3 and any(len(fields) > 1 for fields in covered)
    )


def _cell(block: Block, table: Table, number: int, columns: list[int]) -> Cell:
    """Return a field's cell in one row, joining its columns or taking a merged value from above."""
    sheet = block.sheet
    field = block.fields[columns[0]]
    texts = sheet.texts(number)
    filled = {column: texts[column] for column in columns if column in texts}
    column = next(iter(filled), columns[0])
    value = sheet.value(number, column)
    area = sheet.area(number, column)
    below = area is not None and area.top < number
    if len(filled) > 1:
        value = table.joined.get(field, " ").join(filled.values())
    elif area and below and field in table.shared:
        value = sheet.value(area.top, column)
    return Cell(
        value,
        f"{column_letter(column)}{number}",
        block.heading(column),
        merged=below,
        formula=column in sheet.rows[number].formulas,
        struck=column in sheet.rows[number].struck,
    )


def _resolve_dittos(row: Row, above: dict[str, object]) -> None:
    """Replace `nt` and ditto marks with the value above."""
    for field, cell in row.fields.items():
        text = row.written(field)
        if field in above and (text in _DITTO_SIGNS or search_words(COMMON.ditto, text)):
            row.put(field, above[field])
            row.report("office.import.ditto", field, value=abbreviate_value(above[field]))
        elif text and not row.across and field not in row.rules.needed:
            above[field] = cell.value


def part_of(row: Row, number: int, cells: dict[str, Cell]) -> Row:
    """Return a new row for one of several records that share a row.

    It has the row's cells, with `cells` replacing those that differ. `number` makes its id unique.
    """
    id = f"{row.id}-{number}"
    part = Row(id, row.table, row.sheet, row.number, row.fields | cells, row.findings)
    part.texts = [part.key]
    part.whole_id = row.whole_id
    part.why = "by_hand" if part.answer == SKIP else ""
    return part


def read_labelled_record(sheet: Sheet, key: str, findings: Findings) -> dict[str, Cell]:
    fields: dict[str, Cell] = {}
    for number in sheet.rows:
        for column, label in list(sheet.texts(number).items())[:1]:
            field = findings.schema.tables[key].exact(label)
            value = sheet.value(number, column + 1)
            if field and field not in fields:
                fields[field] = Cell(value, f"{column_letter(column + 1)}{number}", label)
            elif value is not None:
                unknown = "office.import.column_unknown"
                findings.problems.append(
                    Problem(key=unknown, sheet=sheet.name, row=number, column=label)
                )
    return fields
