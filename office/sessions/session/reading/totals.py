"""Compares the sums that a list states with the rows that were read."""

import re
from collections import Counter

from office.kit.tabular.blocks import Block
from office.kit.tabular.findings import choices
from office.kit.tabular.rows import Row
from office.kit.tabular.words import search_words


def check_totals(blocks: list[Block]) -> None:
    overall = Counter(row.table for block in blocks for row in block.rows if not row.why)
    for block in (entry for entry in blocks if entry.table in ("delegates", "agenda")):
        here = Counter(row.table for row in block.rows if not row.why)
        section = above = 0
        for row in block.rows:
            if row.why == "total":
                # Guests below a sum are no part of it, unless it stands above the whole list.
                with_guests = above or here.total()
                _compare(row, here[block.table], {section, with_guests, overall[block.table]})
            above += not row.why
            section = 0 if row.why in ("total", "heading") else section + (not row.why)


def is_counted(row: Row, block: Block) -> bool:
    """Return whether the total right below a row is correct only if that row is counted."""
    below = block.rows.index(row) + 1
    count = sum(not entry.why and entry.table == row.table for entry in block.rows[:below])
    return any(
        entry.why == "total" and _stated(entry)[:1] == [count]
        for entry in block.rows[below : below + 1]
    )


def _stated(row: Row) -> list[int]:
    return [int(number) for number in re.findall(r"\b[0-9]{1,4}\b", " ".join(row.texts))]


def _compare(row: Row, count: int, others: set[int]) -> None:
    text = " ".join(row.texts)
    stated = _stated(row)
    if not stated or {count, *others} & {*stated, sum(stated)}:
        return
    if row.table == "delegates" and max(stated) < count:
        row.put_question("total", "", choices("counted"), stated=stated[0], count=count)
    elif row.table == "delegates" or not (row.has("minutes") or search_words("phút|thời", text)):
        row.report("office.import.total_differs", stated=stated[0], count=count)
