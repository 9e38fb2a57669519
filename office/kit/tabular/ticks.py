"""Reads a field that has one column for each of its values, with a tick in one of them."""

import re
from collections import Counter
from typing import NamedTuple

from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import abbreviate_value, as_flag, format_value
from office.kit.tabular.schema import Table
from office.kit.tabular.words import first_matching_key

# Wingdings has its ticks at ü, þ and ý, and Word moves them to the private use area.
_TICKS = {*"+*üþý\uf0fc\uf0fe\uf0fd\uf0fb\uf050\uf052", "01", "rồi"}
_EMPTY_BOXES = set("☐□\uf0a8\uf06f")
_FIGURE = re.compile(r"[(\[]?[\d.,]+ ?[%)\]]?")  # a sum, or a column's number


class TickColumn(NamedTuple):
    field: str
    value: str


def tick_columns(block: Block, table: Table) -> dict[int, TickColumn]:
    columns: dict[int, TickColumn] = {}
    if not table.ticks:
        return columns
    ticked = set[str]()
    group = ""
    for column, headings in block.headings.items():
        top = block.sheet.covering(block.top, column)
        if top:  # without merged cells, it also heads the columns to its right
            group = table.field_of(top) or ""
        value = " ".join(headings[1:] if top and group else headings)
        matched_field = first_matching_key(table.ticks, value)
        if not (matched_field or group) and len(headings) > 1:
            value = headings[-1]
            matched_field = first_matching_key(table.ticks, value)
        field = group if table.ticks.get(group) == "" else matched_field or group
        if not value or field not in table.ticks:
            continue
        cells = [cell for row in block.body if (cell := _text(block, row, column))]
        marks = [
            _is_ticked(cell) for cell in cells if _is_ticked(cell) or not _FIGURE.fullmatch(cell)
        ]
        # Accept a column with mostly ticks or noes, or whose heading is a known value.
        if 2 * marks.count(None) <= len(marks) or (matched_field and (group or any(marks))):
            columns[column] = TickColumn(field, value)
            if any(marks) or (matched_field and group in table.ticks):
                ticked.add(field)
    # A single column, such as "Quá hạn", does not replace the field's own.
    counts = Counter(tick.field for tick in columns.values())
    plain_fields = {
        table.field_of(block.heading(column)) for column in block.headings if column not in columns
    }
    ticked = {field for field in ticked if counts[field] > 1 or field not in plain_fields}
    return {column: tick for column, tick in columns.items() if tick.field in ticked}


def read_ticks(block: Block, columns: dict[int, TickColumn]) -> None:
    """Replace each tick with its column's heading. Anything else in such a column is an error."""
    fields: dict[str, list[int]] = {}
    for column in sorted(columns.keys() & block.fields.keys()):
        fields.setdefault(block.fields[column], []).append(column)
    for row in block.rows:
        for field, indexes in fields.items():
            if row.why or field in row.corrected:
                continue
            texts = {columns[column].value: _text(block, row.number, column) for column in indexes}
            ticked = [value for value, text in texts.items() if _is_ticked(text)]
            odd = [f"{value}: {text}" for value, text in texts.items() if _is_ticked(text) is None]
            row.put(field, "; ".join(ticked + odd))
            if odd or (len(ticked) > 1 and field not in row.rules.many_ticks):
                row.report(
                    "office.import.ticks_unclear", field, value=abbreviate_value(row.value(field))
                )


def _text(block: Block, row: int, column: int) -> str:
    """Return a cell's text. A cell that is merged downwards has the text of its top row."""
    area = block.sheet.area(row, column)
    value = block.sheet.value(area.top if area else row, column)
    return value.strip() if isinstance(value, str) else format_value(value)


def _is_ticked(text: str) -> bool | None:
    if text.lower() in _TICKS or text in _EMPTY_BOXES:
        return text not in _EMPTY_BOXES
    ticked, problem = as_flag(text.removesuffix("\ufe0f"))
    return None if problem or "?" in text or (text and not format_value(text)) else ticked
