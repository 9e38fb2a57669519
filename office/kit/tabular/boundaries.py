"""Finds the boundaries between lists that have no headings."""

import re

from office.kit.tabular.names import is_person, names_in
from office.kit.tabular.prose import cells_of
from office.kit.tabular.sheet import Sheet
from office.kit.tabular.times import HOUR
from office.kit.tabular.words import COMMON, is_dateline, search_words

RUN = 3  # consecutive rows of another kind that start a new list


def is_data(texts: list[str]) -> bool:
    return any(text[0].isdigit() or is_person(text) for text in texts)


def classify_row(sheet: Sheet, row: int) -> str:
    """Return a row's kind: `person`, `line` (a list's paragraph) or `cells` (other data).

    Return "" for a title or anything else that is no record.
    """
    texts = list(sheet.texts(row).values())
    if not texts or any(is_dateline(text) or search_words(COMMON.motto, text) for text in texts):
        return ""
    first = next((text for text in texts if re.search(r"[^\W\d]{2}", text) and " " in text), "")
    if (is_person(first) or names_in([first])) and not HOUR.search(" ".join(texts)):
        return "person"
    if sheet.rows[row].prose:
        return "line" if cells_of(" ".join(texts)) else ""
    return "cells" if len(texts) > 1 and is_data(texts) else ""


def table_and_rest(sheet: Sheet, rows: list[int]) -> list[list[int]]:
    end = max(index for index, row in enumerate(rows) if not sheet.rows[row].prose) + 1
    if sum(bool(classify_row(sheet, row)) for row in rows[end:]) < RUN:
        return split_lists(sheet, rows)
    return split_lists(sheet, rows[:end]) + split_lists(sheet, rows[end:])


def split_lists(sheet: Sheet, rows: list[int]) -> list[list[int]]:
    """Split rows before each title that is followed by records of another kind."""
    records = [
        (index, kind) for index, row in enumerate(rows) if (kind := classify_row(sheet, row))
    ]
    starts = [0]
    current_kind = ""
    for place, (index, kind) in enumerate(records):
        next_kinds = [next_kind for _, next_kind in records[place : place + RUN]]
        if next_kinds != [kind] * RUN or kind == current_kind:
            continue
        if (current_kind, kind) == ("person", "cells"):
            continue  # people whose names look unusual are still the same list
        after = records[place - 1][0] + 1
        has_title = after < index
        if current_kind and (has_title or "line" in (current_kind, kind)):
            starts.append(after)
        current_kind = kind
    return [rows[start:end] for start, end in zip(starts, [*starts[1:], None], strict=True)]
