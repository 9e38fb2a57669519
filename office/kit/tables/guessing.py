"""Knows a column by what stands in it, where its heading says nothing."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from office.kit.tables.names import is_capitalised, is_nobody, is_person, names_in
from office.kit.tables.times import when_in
from office.kit.tables.words import COMMON, says

if TYPE_CHECKING:
    from collections.abc import Callable

    from office.kit.tables.blocks import Block
    from office.kit.tables.schema import Table

SHORT = 40
SHAPES: dict[str, Callable[[str], object]] = {
    "number": re.compile(r"([\d.]{1,4}|[IVXA-Ea-e]{1,4}) ?[.)/-]?|[-–+*•]").fullmatch,
    "hour": lambda text: len(text) < SHORT and when_in(text).hours,
    "day": lambda text: len(text) < SHORT and when_in(text).day,
    "half-day": lambda text: len(text) < SHORT and when_in(text).part,
    "person": lambda text: is_person(text) or names_in([text]),
    "post": lambda text: says(COMMON.post, text),
    "group": lambda text: says("^tổ(?! (trưởng|phó|viên|dân phố))", text),
    "text": lambda text: " " in text,
}


def guessed(block: Block, table: Table, known: dict[int, str]) -> dict[int, str]:
    """Return for each field that no heading names the first free column that looks like it."""
    found: dict[int, str] = {}
    rows = max((len(block.sample(it)) for it in block.headings), default=0)
    for field, shape in sorted(table.shapes.items(), key=lambda it: it[0] not in table.needed):
        taken = {*found, *(() if shape == "person" else known)}  # names outweigh their heading
        free = (it for it in block.headings if it not in taken)
        free = (it for it in free if not says(table.ignored, block.heading(it)))
        free = (it for it in free if shape != "text" or 2 * len(block.sample(it)) > rows)
        column = next((it for it in free if _looks(shape, block.sample(it))), None)
        if column is not None and field not in known.values():
            found[column] = field
    return found


def _looks(shape: str, texts: list[str]) -> bool:
    """A shape that has no name here is a pattern, which a third of the cells have to say."""
    if shape == "person":  # few family names of the highlands are known here
        return any(map(SHAPES[shape], texts)) and mostly(_may_be_name, texts)
    if shape in SHAPES:
        return mostly(SHAPES[shape], texts)
    return sum(bool(says(shape, text)) for text in texts) > max(1, len(texts) / 3)


def _may_be_name(text: str) -> bool:
    plausible = " " in text and is_capitalised(text) and not (text.isupper() or is_nobody(text))
    return plausible or bool(SHAPES["person"](text))


def mostly(fits: Callable[[str], object], texts: list[str]) -> bool:
    return 2 * sum(bool(fits(text)) for text in texts) > len(texts)
