"""Decides for a whole column whether the day or the month comes first, or asks."""

import re
from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import date

from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import as_date, format_value
from office.kit.tabular.findings import choices
from office.kit.tabular.review import KEEP, UNDECIDED, Choice
from office.kit.tabular.rows import Row
from office.kit.tabular.words import search_words

SWAP = "swap"
_DATE = re.compile(r"(?<![\d/.:])(\d\d?) ?([/.-]) ?(\d\d?) ?\2 ?(\d{4}|\d\d)(?!\d)", re.ASCII)
_SERIAL = re.compile(r"[345]\d{4}(?:[.,]\d+)?", re.ASCII)  # 1982 to 2064


@dataclass
class _Column:
    """The first two numbers of each date as the file has them, before any correction."""

    id: str
    name: str
    rows: list[Row] = field(default_factory=list)
    texts: list[tuple[int, int]] = field(default_factory=list)
    converted: list[tuple[int, int]] = field(default_factory=list)  # to dates, by a spreadsheet

    @property
    def day_first(self) -> set[tuple[int, int]]:
        """The pairs among the texts that can only be a day followed by a month."""
        return {pair for pair in self.texts if 0 < pair[1] <= 12 < pair[0] <= 31}

    @property
    def month_first(self) -> set[tuple[int, int]]:
        """The pairs among the texts that can only be a month followed by a day."""
        return {pair for pair in self.texts if 0 < pair[0] <= 12 < pair[1] <= 31}


def resolve_date_order(
    blocks: list[Block], fields: Collection[str], *, bounded: bool = False
) -> None:
    """Rewrite the dates in these fields with the day first.

    A date that could be read either way is an error until the clerk has answered. Pass `bounded` if
    the caller knows the range of possible days, and itself finds the dates that a spreadsheet has
    swapped.
    """
    sheets: dict[str, dict[str, _Column]] = defaultdict(dict)
    for block in blocks:
        for index, name in block.fields.items():
            if name in fields:
                new = _Column(block.column_id(index), name)
                _collect(sheets[block.sheet.id].setdefault(name, new), block, index)
    for columns in sheets.values():
        any_month_first = any(column.month_first for column in columns.values())
        for column in columns.values():
            texts = [row for row in column.rows if isinstance(row.value(column.name), str)]
            converted = [row for row in column.rows if not isinstance(row.value(column.name), str)]
            if column.month_first or (any_month_first and not column.day_first):
                _settle_texts(column, texts)
            if bounded:
                continue
            if _is_partly_converted(column):
                _ask(column, converted, "dates_converted", hold=True)
            elif not any_month_first and _only_months_differ(column):
                _ask(column, column.rows, "dates_monthly", hold=False)


def _collect(column: _Column, block: Block, index: int) -> None:
    """Add a table's dates to a column. Mark lunar ones, and turn day numbers into numbers."""
    lunar = search_words("âm lịch|âl", block.heading(index))
    for row in block.rows:
        original = _parse_serial(block.sheet.value(row.number, index))
        if row.why in ("", "by_hand") and (pair := _first_two_numbers(original)):
            (column.texts if isinstance(original, str) else column.converted).append(pair)
        # The clerk corrects a cell day first, whatever the file does.
        if row.why or column.name in row.corrected or not row.has(column.name):
            continue
        value = row.value(column.name)
        if lunar:
            row.put(column.name, f"{format_value(value)} âm lịch")
            continue
        if (number := _parse_serial(value)) != value:
            row.put(column.name, number)
        if _first_two_numbers(number):
            column.rows.append(row)


def _parse_serial(value: object) -> object:
    """Turn a spreadsheet's day number, which a CSV file has as text, into a number.

    Any other value is returned as it is.
    """
    if isinstance(value, str) and _SERIAL.fullmatch(value):
        return int(value) if value.isdecimal() else float(value.replace(",", "."))
    return value


def _first_two_numbers(value: object) -> tuple[int, int] | None:
    if isinstance(value, str):
        match = _DATE.search(format_value(value))
        return (int(match[1]), int(match[3])) if match else None
    day = as_date(value)[0]
    return (day.day, day.month) if day else None


def _settle_texts(column: _Column, rows: list[Row]) -> None:
    """Swap day and month in text dates if the column is surely month first, or else ask."""
    # A single month-first date may be a typo.
    sure = len(column.month_first) > 1 or not _ambiguous(column, rows)
    if sure and not column.day_first:
        if rows and column.month_first:
            rows[0].report("office.import.month_first", column.name)
        for row in rows:
            _swap(row, column.name)
        return
    pairs = column.month_first
    certain = [row for row in rows if _first_two_numbers(row.value(column.name)) in pairs]
    if _ask(column, rows, "date_order", hold=True) == SWAP:
        for row in certain:
            _swap(row, column.name)


def _is_partly_converted(column: _Column) -> bool:
    """Return whether a spreadsheet seems to have swapped day and month in the dates it read.

    Excel in another locale converts 4/12 wrongly, and leaves 23/11 as text. A few later days among
    the converted ones may have been retyped since.
    """
    late = sum(day > 12 for day, _ in column.converted)
    return bool(column.day_first or column.month_first) and 4 * late <= len(column.converted)


def _only_months_differ(column: _Column) -> bool:
    """Return whether all dates have the same day, which suggests that it is really the month.

    12/1, 12/2 and 12/4 may be one week. The first of each month is usual, and does not count.
    """
    pairs = {*column.texts, *column.converted}
    days = {day for day, _ in pairs}
    return len(pairs) > 2 and len(days) == 1 and days != {1}


def _ambiguous(column: _Column, rows: list[Row]) -> dict[Row, tuple[int, int]]:
    pairs = ((row, _first_two_numbers(row.value(column.name))) for row in rows)
    return {row: pair for row, pair in pairs if pair and 0 < min(pair) < max(pair) <= 12}


def _ask(column: _Column, rows: list[Row], about: str, *, hold: bool) -> str:
    """Ask once whether the ambiguous dates are day first, then apply and return the answer.

    With `hold`, those rows have an error until the user has answered.
    """
    if not (ambiguous := _ambiguous(column, rows)):
        return KEEP
    first, (day, month) = next(iter(ambiguous.items()))
    offered = (
        *(choices(UNDECIDED) if hold else ()),
        Choice(KEEP, "office.answer.day_and_month", {"day": day, "month": month}),
        Choice(SWAP, "office.answer.day_and_month", {"day": month, "month": day}),
    )
    answer = first.ask_once(column.id, about, column.name, offered, count=len(ambiguous))
    for row in ambiguous:
        if answer == SWAP:
            _swap(row, column.name)
        elif answer == UNDECIDED:
            row.report("office.import.date_ambiguous", column.name)
    return answer


def _swap(row: Row, name: str) -> None:
    value = row.value(name)
    if isinstance(value, str):
        row.put(name, _DATE.sub(r"\3/\1/\4", value))
    elif isinstance(value, date):
        row.put(name, value.replace(day=value.month, month=value.day))
    elif isinstance(value, int | float) and (day := as_date(value)[0]):
        row.put(name, value + (date(day.year, day.day, day.month) - day).days)
