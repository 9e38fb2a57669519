"""Says what each table holds, and which of several of one kind are read."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.tables.columns import by_headings
from office.kit.tables.findings import choices, quoted
from office.kit.tables.guessing import guessed
from office.kit.tables.review import SKIP, Question
from office.kit.tables.words import COMMON, numeral, plain, says, split_marker, spoken

if TYPE_CHECKING:
    from office.kit.tables.blocks import Block
    from office.kit.tables.findings import Findings
    from office.kit.tables.schema import Schema, Table


def choose_tables(blocks: list[Block], findings: Findings) -> None:
    schema = findings.schema
    for above, block in zip([None, *blocks], blocks, strict=False):
        _identify(block, above if above and above.sheet.id == block.sheet.id else None, findings)
    found = {block.table for block in blocks}
    for block in blocks:
        if block.table == SKIP and not block.sheet.grid.hidden and not block.remembered:
            block.table = _by_content(block, schema, found)
        elif _is_misnamed(block, blocks, schema):
            other = _by_content(block, schema, found)
            block.table = block.table if other == SKIP else other
    kinds = [[block for block in blocks if block.table == key] for key in schema.tables]
    for rivals in filter(None, kinds):
        _choose(rivals, findings)
    for block in blocks:
        answer = findings.decisions.answers.get(block.id, "")
        if answer != block.table and (answer in schema.tables or answer == SKIP):
            block.table, block.why = answer, "by_hand"


def _is_misnamed(block: Block, blocks: list[Block], schema: Schema) -> bool:
    """Whether only a column's name makes this a second table of its kind, not its cells."""
    table = schema.tables.get(block.table)
    if table is None or block.announced or block.sheet.grid.hidden or not table.shapes:
        return False
    second = any(it.table == block.table and it.form != block.form for it in blocks)
    return second and bool(table.missing({*guessed(block, table, {}).values()}))


def _fitting(block: Block, schema: Schema) -> dict[str, int]:
    """Return the tables whose needed columns are there, with how many columns they know."""
    known = {key: set(by_headings(block, it).values()) for key, it in schema.tables.items()}
    tables = schema.tables.items()
    return {key: len(known[key]) for key, it in tables if it.needed and not it.missing(known[key])}


def _identify(block: Block, above: Block | None, findings: Findings) -> None:
    schema = findings.schema
    fitting, named = _fitting(block, schema), schema.named(block.sheet.name)
    layout = findings.decisions.layouts.get(block.signature)
    titled = [key for key in fitting if _is_titled(block, schema.tables[key], below=bool(above))]
    if named and schema.tables[named].shapes and not block.form:
        named = None  # without headings, the cells know better than a file's name
    block.announced = True
    if layout and layout.table in schema.tables:
        block.table = layout.table
    elif named and not above and named not in titled and (named in fitting or not titled):
        block.table = named
    elif titled:
        block.table = titled[0]
    elif above and above.table in fitting:
        block.table, block.announced = above.table, above.announced and above.form == block.form
    else:
        unnamed = (key for key in fitting if schema.tables[key].unnamed)
        block.table = max(unnamed, key=lambda key: fitting[key], default=SKIP)
        block.announced = False


def _is_titled(block: Block, table: Table, *, below: bool) -> bool:
    lines = [split_marker(line)[1] for line in block.caption] + [block.sheet.name] * (not below)
    return any(says(table.title, line) for line in lines)


def _likely_fields(block: Block, table: Table) -> dict[int, str]:
    known = by_headings(block, table)
    return known | guessed(block, table, known) if table.missing(set(known.values())) else known


def _by_content(block: Block, schema: Schema, found: set[str]) -> str:
    """Return a table whose cells look like these, if it is announced or still wanted."""
    tables = {key: it for key, it in schema.tables.items() if it.shapes}
    fitting = [
        key for key, it in tables.items() if not it.missing({*_likely_fields(block, it).values()})
    ]
    titled = [key for key in fitting if _is_titled(block, tables[key], below=False)]
    wanted = [key for key in fitting if tables[key].unnamed and key not in found]
    block.announced = bool(titled)
    return (titled or wanted or [SKIP])[0]


def _choose(rivals: list[Block], findings: Findings) -> None:
    schema, key = findings.schema, rivals[0].table
    table = schema.tables[key]
    newest = [max(it) for it in zip(*(_edition(one, schema) for one in rivals), strict=True)]
    best, *others = sorted(rivals, key=lambda it: _rank(it, schema, newest))
    read = _keys(best, table)
    for block in others:
        why, sure = _against(block, best, table, read)
        if _is_older(block, schema, newest) and not (why and sure):
            why, sure = "older", False
        likely = SKIP if why else key
        if not sure:
            likely = _asked(block, best, likely, findings)
        block.table, block.why = likely, why or "by_hand"
        read |= _keys(block, table) if likely == key else set()


def _rank(block: Block, schema: Schema, newest: list[int]) -> tuple[int, ...]:
    """Return what puts the table that is most likely meant first."""
    name, table = block.sheet.name, schema.tables[block.table]
    return (
        _is_foreign(block, table),
        block.sheet.grid.hidden,
        bool(says(COMMON.stale, name)),
        _is_older(block, schema, newest),
        not says(COMMON.final, name),
        schema.named(name) != block.table,
        not block.announced,
        bool(says(table.part, name)),
    )


def _edition(block: Block, schema: Schema) -> list[int]:
    text = spoken(" ".join([*block.caption, block.sheet.name]))
    found = (says(pattern, text) for pattern in schema.editions)
    numbers = [(it and numeral(text[it.end() :])) or 0 for it in found]
    return [0] * len(numbers) if block.sheet.grid.hidden else numbers


def _is_older(block: Block, schema: Schema, newest: list[int]) -> bool:
    return any(0 < own < last for own, last in zip(_edition(block, schema), newest, strict=True))


def _is_foreign(block: Block, table: Table) -> bool:
    return any(says(table.foreign, line) for line in (block.sheet.name, *block.caption[-3:]))


def _is_part(block: Block, table: Table) -> bool:
    return bool(says(table.part, block.sheet.name) or says("^tổ", "".join(block.caption[-1:])))


def _keys(block: Block, table: Table) -> set[str]:
    telling = {*table.needed[:1], *table.instead.values()}
    columns = [it for it, field in _likely_fields(block, table).items() if field in telling]
    rows = map(block.sheet.texts, block.body)
    return {plain(" ".join(row.get(it, "") for it in columns)) for row in rows} - {""}


def _against(block: Block, best: Block, table: Table, read: set[str]) -> tuple[str, bool]:
    """Return why a further table of a kind is not read, if it isn't, and whether that is sure."""
    beside, keys = block.sheet.id == best.sheet.id, _keys(block, table)
    if not beside and (block.sheet.grid.hidden or says(COMMON.stale, block.sheet.name)):
        return "hidden" if block.sheet.grid.hidden else "stale", True
    if _is_foreign(block, table) and not _is_foreign(best, table):
        return "unknown", True
    partial = [_is_part(it, table) for it in (block, best)]
    if all(partial) or (beside and (block.announced or block.form == best.form)):
        return "", True
    if 2 * len(keys & read) >= len(keys):
        return "copy", keys <= read
    whole = plain(best.sheet.name) in map(plain, table.names) and table.unnamed
    alike = block.announced or (block.form == best.form and not best.announced)
    if alike and (partial[0] or beside or not whole):
        return "", bool(partial[0]) or beside or not table.unnamed
    return "unknown", False


def _asked(block: Block, best: Block, likely: str, findings: Findings) -> str:
    tables = findings.schema.tables
    if layout := findings.decisions.layouts.get(block.signature):
        likely, block.remembered = layout.table if layout.table in tables else SKIP, True
    answers = dict.fromkeys((likely, block.table, *_fitting(block, findings.schema), SKIP))
    question = Question(
        id=block.id,
        key="office.ask.table",
        values={"other": best.sheet.name, "count": len(block.body)},
        choices=tuple(
            quoted(it, tables[it].names[0]) if it in tables else choices(it)[0] for it in answers
        ),
        sheet=block.sheet.name,
        row=block.top,
    )
    return findings.put_question(question)
