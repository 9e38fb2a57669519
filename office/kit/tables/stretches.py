"""Finds where one list ends and another begins though no headings say so."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from office.kit.tables.names import is_person, names_in
from office.kit.tables.prose import cells_of
from office.kit.tables.times import HOUR
from office.kit.tables.words import COMMON, is_dateline, says

if TYPE_CHECKING:
    from office.kit.tables.sheet import Sheet

RUN = 3  # so many rows of another kind make another list


def is_data(texts: list[str]) -> bool:
    return any(text[0].isdigit() or is_person(text) for text in texts)


def kind_of(sheet: Sheet, row: int) -> str:
    """Return `person`, `line` or `cells` for a record, and nothing for a title."""
    texts = list(sheet.texts(row).values())
    if not texts or any(is_dateline(it) or says(COMMON.motto, it) for it in texts):
        return ""
    first = next((it for it in texts if re.search(r"[^\W\d]{2}", it) and " " in it), "")
    if (is_person(first) or names_in([first])) and not HOUR.search(" ".join(texts)):
        return "person"
    if sheet.rows[row].prose:
        return "line" if cells_of(" ".join(texts)) else ""
    return "cells" if len(texts) > 1 and is_data(texts) else ""


def table_and_rest(sheet: Sheet, rows: list[int]) -> list[list[int]]:
    """Return a table's own rows, then the stretches that follow it."""
    end = max(at for at, row in enumerate(rows) if not sheet.rows[row].prose) + 1
    if sum(bool(kind_of(sheet, row)) for row in rows[end:]) < RUN:
        return stretches(sheet, rows)
    return stretches(sheet, rows[:end]) + stretches(sheet, rows[end:])


def stretches(sheet: Sheet, rows: list[int]) -> list[list[int]]:
    """Part rows where a title is followed by records of another kind; it goes with those."""
    records = [(at, kind) for at, row in enumerate(rows) if (kind := kind_of(sheet, row))]
    starts, held = [0], ""
    for place, (at, kind) in enumerate(records):
        if [it for _, it in records[place : place + RUN]] != [kind] * RUN or kind == held:
            continue
        after = records[place - 1][0] + 1
        # People whose names look unusual are still the same list.
        if held and (held, kind) != ("person", "cells") and (after < at or "line" in (held, kind)):
            starts.append(after)
        held = held if (held, kind) == ("person", "cells") else kind
    return [rows[start:end] for start, end in zip(starts, [*starts[1:], None], strict=True)]
