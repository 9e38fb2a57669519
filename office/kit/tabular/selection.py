"""Identifies each table's kind, and chooses among several tables of one kind."""

from office.kit.tabular.blocks import Block
from office.kit.tabular.column_shapes import guess_fields
from office.kit.tabular.columns import match_headings
from office.kit.tabular.findings import Findings, choices, literal_choice
from office.kit.tabular.review import SKIP, Question
from office.kit.tabular.schema import Schema, Table
from office.kit.tabular.words import (
    COMMON,
    canonical_words,
    normalize_text,
    parse_numeral,
    search_words,
    split_marker,
)


def choose_tables(blocks: list[Block], findings: Findings) -> None:
    """Set each block's `table` to its kind, or to SKIP with a reason. The clerk's answers win."""
    schema = findings.schema
    for above, block in zip([None, *blocks], blocks, strict=False):
        _identify(block, above if above and above.sheet.id == block.sheet.id else None, findings)
    identified = {block.table for block in blocks}
    for block in blocks:
        if block.table == SKIP and not block.sheet.grid.hidden and not block.remembered:
            block.table = _by_content(block, schema, identified)
        elif _is_misnamed(block, blocks, schema):
            other = _by_content(block, schema, identified)
            block.table = block.table if other == SKIP else other
    kinds = [[block for block in blocks if block.table == key] for key in schema.tables]
    for rivals in filter(None, kinds):
        _choose(rivals, findings)
    for block in blocks:
        answer = findings.decisions.answers.get(block.id, "")
        if answer != block.table and (answer in schema.tables or answer == SKIP):
            block.table = answer
            block.why = "by_hand"


def _is_misnamed(block: Block, blocks: list[Block], schema: Schema) -> bool:
    """Return whether a block's headings suggest a kind that its cells do not fit.

    This applies only if no title names that kind, and a table with other headings has it too.
    """
    table = schema.tables.get(block.table)
    if table is None or block.announced or block.sheet.grid.hidden or not table.shapes:
        return False
    second = any(other.table == block.table and other.form != block.form for other in blocks)
    return second and bool(table.missing({*guess_fields(block, table, {}).values()}))


def _matching_tables(block: Block, schema: Schema) -> dict[str, int]:
    fields = {
        key: set(match_headings(block, table).values()) for key, table in schema.tables.items()
    }
    tables = schema.tables.items()
    return {
        key: len(fields[key])
        for key, table in tables
        if table.needed and not table.missing(fields[key])
    }


def _identify(block: Block, above: Block | None, findings: Findings) -> None:
    schema = findings.schema
    fitting = _matching_tables(block, schema)
    by_name = schema.named(block.sheet.name)
    layout = findings.decisions.layouts.get(block.signature)
    titled = [key for key in fitting if _is_titled(block, schema.tables[key], below=bool(above))]
    if by_name and schema.tables[by_name].shapes and not block.form:
        by_name = None  # without headings, the cells are better evidence than the name
    block.announced = True
    if layout and layout.table in schema.tables:
        block.table = layout.table
    elif by_name and not above and by_name not in titled and (by_name in fitting or not titled):
        block.table = by_name
    elif titled:
        block.table = titled[0]
    elif above and above.table in fitting:
        block.table = above.table
        block.announced = above.announced and above.form == block.form
    else:
        unnamed = (key for key in fitting if schema.tables[key].unnamed)
        block.table = max(unnamed, key=lambda key: fitting[key], default=SKIP)
        block.announced = False


def _is_titled(block: Block, table: Table, *, below: bool) -> bool:
    """Return whether a block's caption announces a table.

    Its sheet's name counts too, unless the block stands `below` another.
    """
    lines = [split_marker(line)[1] for line in block.caption] + [block.sheet.name] * (not below)
    return any(search_words(table.title, line) for line in lines)


def _likely_fields(block: Block, table: Table) -> dict[int, str]:
    fields = match_headings(block, table)
    return (
        fields | guess_fields(block, table, fields)
        if table.missing(set(fields.values()))
        else fields
    )


def _by_content(block: Block, schema: Schema, identified: set[str]) -> str:
    """Return the kind that a block's cells fit, or SKIP.

    A title must name that kind, or else no other table may have been `identified` as it.
    """
    tables = {key: table for key, table in schema.tables.items() if table.shapes}
    fitting = [
        key
        for key, table in tables.items()
        if not table.missing({*_likely_fields(block, table).values()})
    ]
    titled = [key for key in fitting if _is_titled(block, tables[key], below=False)]
    wanted = [key for key in fitting if tables[key].unnamed and key not in identified]
    block.announced = bool(titled)
    return (titled or wanted or [SKIP])[0]


def _choose(rivals: list[Block], findings: Findings) -> None:
    schema = findings.schema
    key = rivals[0].table
    table = schema.tables[key]
    newest = [
        max(editions)
        for editions in zip(*(_edition(block, schema) for block in rivals), strict=True)
    ]
    best, *others = sorted(rivals, key=lambda entry: _rank(entry, schema, newest))
    read = _keys(best, table)
    for block in others:
        reason, sure = _skip_reason(block, best, table, read)
        if _is_older(block, schema, newest) and not (reason and sure):
            reason = "older"
            sure = False
        likely = SKIP if reason else key
        if not sure:
            likely = _ask_about_table(block, best, likely, findings)
        block.table = likely
        block.why = reason or "by_hand"
        read |= _keys(block, table) if likely == key else set()


def _rank(block: Block, schema: Schema, newest: list[int]) -> tuple[int, ...]:
    name = block.sheet.name
    table = schema.tables[block.table]
    return (
        _is_foreign(block, table),
        block.sheet.grid.hidden,
        bool(search_words(COMMON.stale, name)),
        _is_older(block, schema, newest),
        not search_words(COMMON.final, name),
        schema.named(name) != block.table,
        not block.announced,
        bool(search_words(table.part, name)),
    )


def _edition(block: Block, schema: Schema) -> list[int]:
    """Return the number that follows each of the schema's `editions` in a block's title, or 0."""
    text = canonical_words(" ".join([*block.caption, block.sheet.name]))
    matches = (search_words(pattern, text) for pattern in schema.editions)
    numbers = [(match and parse_numeral(text[match.end() :])) or 0 for match in matches]
    return [0] * len(numbers) if block.sheet.grid.hidden else numbers


def _is_older(block: Block, schema: Schema, newest: list[int]) -> bool:
    return any(
        0 < edition < last for edition, last in zip(_edition(block, schema), newest, strict=True)
    )


def _is_foreign(block: Block, table: Table) -> bool:
    return any(
        search_words(table.foreign, line) for line in (block.sheet.name, *block.caption[-3:])
    )


def _is_part(block: Block, table: Table) -> bool:
    return bool(
        search_words(table.part, block.sheet.name)
        or search_words("^tổ", "".join(block.caption[-1:]))
    )


def _keys(block: Block, table: Table) -> set[str]:
    key_fields = {*table.needed[:1], *table.instead.values()}
    columns = [
        column for column, field in _likely_fields(block, table).items() if field in key_fields
    ]
    rows = map(block.sheet.texts, block.body)
    keys = {normalize_text(" ".join(row.get(column, "") for column in columns)) for row in rows}
    return keys - {""}


def _skip_reason(block: Block, best: Block, table: Table, read: set[str]) -> tuple[str, bool]:
    """Return the reason to skip another table of this kind, or "", and whether it is certain.

    `best` is the table that was chosen, and `read` has the keys of the records taken so far.
    """
    beside = block.sheet.id == best.sheet.id
    keys = _keys(block, table)
    if not beside and (block.sheet.grid.hidden or search_words(COMMON.stale, block.sheet.name)):
        reason = "hidden" if block.sheet.grid.hidden else "stale"
        if keys <= read or not _is_part(block, table):
            return reason, True
        # "Năm trước" may be an old copy, or hold work that is still open.
        return reason if block.sheet.grid.hidden or 2 * len(keys & read) >= len(keys) else "", False
    if _is_foreign(block, table) and not _is_foreign(best, table):
        return "unknown", True
    partial = [_is_part(candidate, table) for candidate in (block, best)]
    if all(partial) or (beside and (block.announced or block.form == best.form)):
        return "", True
    if 2 * len(keys & read) >= len(keys):
        return "copy", keys <= read
    whole = normalize_text(best.sheet.name) in map(normalize_text, table.names) and table.unnamed
    alike = block.announced or (block.form == best.form and not best.announced)
    if alike and (partial[0] or beside or not whole):
        return "", bool(partial[0]) or beside or not table.unnamed
    return "unknown", False


def _ask_about_table(block: Block, best: Block, likely: str, findings: Findings) -> str:
    tables = findings.schema.tables
    if layout := findings.decisions.layouts.get(block.signature):
        likely = layout.table if layout.table in tables else SKIP
        block.remembered = True
    answers = dict.fromkeys((likely, block.table, *_matching_tables(block, findings.schema), SKIP))
    question = Question(
        id=block.id,
        key="office.ask.table",
        values={"other": best.sheet.name, "count": len(block.body)},
        choices=tuple(
            literal_choice(answer, tables[answer].names[0])
            if answer in tables
            else choices(answer)[0]
            for answer in answers
        ),
        sheet=block.sheet.name,
        row=block.top,
    )
    return findings.put_question(question)
