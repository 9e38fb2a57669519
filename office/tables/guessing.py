"""Knows a column by what stands in it, where its heading says nothing."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from office.tables.names import is_person
from office.tables.times import when_in
from office.tables.words import COMMON, says

if TYPE_CHECKING:
    from collections.abc import Callable

    from office.tables.blocks import Block
    from office.tables.schema import Table

SHORT = 40
SHAPES: dict[str, Callable[[str], object]] = {
    "number": re.compile(r"[\d.]{1,4}\)?|[IVXa-e]{1,4}[.)]?|[-–+*•]").fullmatch,
    "hour": lambda text: len(text) < SHORT and when_in(text).hours,
    "day": lambda text: len(text) < SHORT and when_in(text).day,
    "half-day": lambda text: len(text) < SHORT and when_in(text).part,
    "person": is_person,
    "post": lambda text: says(COMMON.post, text),
    "group": lambda text: says("^tổ(?! (trưởng|phó|viên))", text),
    "sentence": lambda text: len(text.split()) > 2 and not is_person(text),
    "text": lambda text: " " in text,
}


def guessed(block: Block, table: Table, known: dict[int, str]) -> dict[int, str]:
    """Return for each field that no heading names the first free column that looks like it."""
    found: dict[int, str] = {}
    rows = max((len(block.sample(it)) for it in block.headings), default=0)
    for field, shape in table.shapes.items():
        free = (it for it in block.headings if it not in known and it not in found)
        free = (it for it in free if shape != "text" or 2 * len(block.sample(it)) > rows)
        column = next((it for it in free if mostly(SHAPES[shape], block.sample(it))), None)
        if column is not None and field not in known.values():
            found[column] = field
    return found


def mostly(fits: Callable[[str], object], texts: list[str]) -> bool:
    return 2 * sum(bool(fits(text)) for text in texts) > len(texts)
