"""Guesses a column's field from its cells when its heading is not recognised."""

import re
from collections.abc import Callable

from office.kit.tabular.blocks import Block
from office.kit.tabular.names import is_capitalised, is_nobody, is_person, names_in
from office.kit.tabular.schema import Table
from office.kit.tabular.times import extract_times
from office.kit.tabular.words import COMMON, search_words

SHORT = 40
SHAPES: dict[str, Callable[[str], object]] = {
    "number": re.compile(r"([\d.]{1,4}|[IVXA-Ea-e]{1,4}) ?[.)/-]?|[-–+*•]").fullmatch,
    "hour": lambda text: len(text) < SHORT and extract_times(text).hours,
    "day": lambda text: len(text) < SHORT and extract_times(text).day,
    "half-day": lambda text: len(text) < SHORT and extract_times(text).part,
    "person": lambda text: is_person(text) or names_in([text]),
    "post": lambda text: search_words(COMMON.post, text),
    "group": lambda text: search_words("^tổ(?! (trưởng|phó|viên|dân phố))", text),
    "text": lambda text: " " in text,
}


def guess_fields(block: Block, table: Table, assigned: dict[int, str]) -> dict[int, str]:
    """Guess columns for the fields that no heading names, and return the fields by column.

    Each field gets the first free column whose cells look like it.
    """
    guesses: dict[int, str] = {}
    rows = max((len(block.sample(column)) for column in block.headings), default=0)
    for field, shape in sorted(table.shapes.items(), key=lambda item: item[0] not in table.needed):
        used = {*guesses, *(() if shape == "person" else assigned)}  # names outweigh their heading
        free = (column for column in block.headings if column not in used)
        free = (column for column in free if not search_words(table.ignored, block.heading(column)))
        free = (
            column for column in free if shape != "text" or 2 * len(block.sample(column)) > rows
        )
        column = next((column for column in free if _has_shape(shape, block.sample(column))), None)
        if column is not None and field not in assigned.values():
            guesses[column] = field
    return guesses


def _has_shape(shape: str, texts: list[str]) -> bool:
    """Return whether most of a column's texts have a shape.

    A shape that is not in `SHAPES` is a pattern, which over a third of the texts must match.
    """
    if shape == "person":  # few family names of the highlands are known here
        return any(map(SHAPES[shape], texts)) and mostly(_may_be_name, texts)
    if shape in SHAPES:
        return mostly(SHAPES[shape], texts)
    return sum(bool(search_words(shape, text)) for text in texts) > max(1, len(texts) / 3)


def _may_be_name(text: str) -> bool:
    plausible = " " in text and is_capitalised(text) and not (text.isupper() or is_nobody(text))
    return plausible or bool(SHAPES["person"](text))


def mostly(fits: Callable[[str], object], texts: list[str]) -> bool:
    return 2 * sum(bool(fits(text)) for text in texts) > len(texts)
