"""Finds the columns over which a person's name is split."""

from office.kit.tabular.blocks import Block
from office.kit.tabular.column_shapes import mostly
from office.kit.tabular.schema import Table
from office.kit.tabular.words import COMMON, search_words, unbracketed

_FAMILY = "^họ( và)?(( tên| chữ)? (đệm|lót))?( (đại biểu|đb|khách|người|công dân).*)?$"
_PARTS = (
    f"{_FAMILY}|^((last|family) name|surname)$",
    "^((tên|chữ) )?(đệm|lót)$|^middle name$",
)
_FAMILY_PART, _MIDDLE_PART, _OTHER = range(3)


def part_of_name(block: Block, column: int) -> int:
    """Return a sort key that puts the family name first, and the middle name next."""
    heading = unbracketed("".join(block.headings[column][-1:]))
    return next((at for at, words in enumerate(_PARTS) if search_words(words, heading)), _OTHER)


def split_name_fields(block: Block, table: Table, fields: dict[int, str]) -> dict[int, str]:
    """Return `family`, `middle` and `given` by column if names are split, or else nothing.

    The given name's column is found by its position and cells, whatever its heading. If the schema
    has no fields for the parts, all these columns get the field `name`.
    """
    if "name" not in table.columns or "given" in fields.values():
        return {}
    parts = {part_of_name(block, column): column for column in reversed(block.headings)}
    named = [column for column in fields if fields[column] == "name"]
    if _FAMILY_PART in parts:
        first = parts[_FAMILY_PART]
        beside = [max(first, parts.get(_MIDDLE_PART, first)) + 1, *named, first - 1]
    elif named:  # "Họ và tên" beside "Tên"
        first = named[0]
        beside = [first + 1] if _is_headed(block, first + 1, "^tên$") else []
    else:
        return {}
    for column in beside:
        is_free = fields.get(column, "name") == "name" or _is_headed(block, column, "^tên")
        if is_free and _holds_rest(block, first, column):
            found = {first: "family", column: "given"}
            if _MIDDLE_PART in parts:
                found[parts[_MIDDLE_PART]] = "middle"
            return found if "given" in table.columns else dict.fromkeys(found, "name")
    return {}


def _is_headed(block: Block, column: int, pattern: str) -> bool:
    return column in block.headings and bool(search_words(pattern, block.heading(column)))


def _holds_rest(block: Block, first: int, column: int) -> bool:
    """Return whether a column holds the ends of names, and neither repeats the other."""
    if column not in block.headings or part_of_name(block, column) != _OTHER:
        return False
    rows = (block.sheet.texts(row) for row in block.body)
    pairs = [(row[first], row[column]) for row in rows if first in row and column in row]
    repeats = sum(
        rest.startswith(f"{start} ") or start.endswith(f" {rest}") for start, rest in pairs
    )
    sample = [rest for _, rest in pairs]
    is_short = mostly(lambda text: text[0].isalpha() and len(text.split()) < 4, sample)
    is_trait = mostly(lambda text: search_words(COMMON.trait, text), sample)
    is_name = _is_headed(block, column, "tên|name") or not is_trait
    return bool(pairs) and is_short and is_name and 2 * repeats <= len(pairs)
