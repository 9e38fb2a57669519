"""Says which column of a table holds which field."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.tables.cells import as_flag
from office.kit.tables.findings import choices, quoted
from office.kit.tables.grid import letter
from office.kit.tables.guessing import guessed, mostly
from office.kit.tables.problems import Problem
from office.kit.tables.review import SKIP, Question
from office.kit.tables.words import COMMON, says

if TYPE_CHECKING:
    from office.kit.tables.blocks import Block
    from office.kit.tables.findings import Findings
    from office.kit.tables.schema import Table


def by_headings(block: Block, table: Table) -> dict[int, str]:
    """Return the fields that headings name; of two for one, the visible and exact one counts."""
    hidden = block.sheet.grid.hidden_columns
    found: dict[int, str] = {}
    for it in sorted(
        block.headings, key=lambda c: (c in hidden, not table.exact(block.heading(c)))
    ):
        field = _field(table, block, it)
        taken = [column for column in found if found[column] == field]
        if field and (
            not taken or (it not in hidden and _joins(block, table, field, taken[0], it))
        ):
            found[it] = field
    for it in block.headings:
        if table.joined.get(found.get(it - 1, "")) == " " and _spills(block, it):
            found[it] = found[it - 1]
    return dict(sorted(found.items()))


def _field(table: Table, block: Block, column: int) -> str | None:
    """Read a heading in two rows as one, unless the upper row spans several columns."""
    heading = block.headings[column]
    spans = any(block.headings.get(column + by, ())[:1] == heading[:1] for by in (-1, 1))
    whole = None if spans else table.exact(" ".join(heading))
    if heading and table.exact(heading[0]) in table.needed and says(COMMON.trait, heading[-1]):
        return table.exact(heading[0])  # men's and women's names in a column each
    return whole or next(filter(None, map(table.field_of, reversed(heading))), None)


def _joins(block: Block, table: Table, field: str, first: int, other: int) -> bool:
    """Whether a second column adds to a field; to a needed one only under the same heading."""
    same = block.headings[first][0] == block.headings[other][0]
    return field in table.joined and (same or field not in table.needed)


def _spills(block: Block, column: int) -> bool:
    """Whether a column without a heading holds the last words of its neighbour."""
    sample = block.sample(column)
    words = mostly(lambda text: text[0].isupper() and len(text.split()) < 3, sample)
    left = block.sample(column - 1)
    titled = mostly(lambda text: says(f"{COMMON.honorific}$", text), left)
    marks = mostly(lambda text: says(COMMON.trait, text), sample)
    repeats = mostly(lambda text: any(it.endswith(f" {text}") for it in left), sample)
    rest = words and 2 * len(sample) > len(left) and not (marks or repeats)
    return not block.headings[column] and (titled or rest)


def assign_columns(block: Block, findings: Findings) -> None:
    """Settle the fields: by the clerk's word, an earlier import's, the headings, or a guess."""
    table, decisions = findings.schema.tables[block.table], findings.decisions
    fields = by_headings(block, table)
    layout = decisions.layouts.get(block.signature)
    if layout and layout.table == block.table:
        fields |= {it: was for it in block.headings if (was := layout.columns.get(letter(it)))}
        block.remembered = True
    for column, field in _doubtful(block, table, fields).items():
        sure = field not in table.needed and not block.form
        fields[column] = (
            field if sure else findings.put_question(_question(block, table, column, field))
        )
    for column in block.headings:
        answer = decisions.answers.get(block.column_id(column), "")
        if answer in table.columns and answer not in table.joined:
            fields = {it: field for it, field in fields.items() if field != answer}
        if answer in (*table.columns, SKIP):
            fields[column] = answer
    block.fields = {it: fields[it] for it in sorted(fields) if fields[it] in table.columns}
    findings.problems += _remarks(block, table)


def _doubtful(block: Block, table: Table, fields: dict[int, str]) -> dict[int, str]:
    alike = {table.like(block.heading(it)): it for it in block.headings if it not in fields}
    found = {it: field for field, it in alike.items() if field and field not in fields.values()}
    for field, pattern in table.marks.items():
        free = [it for it in block.headings if it not in fields and field not in fields.values()]
        ticked = (it for it in free if mostly(lambda text: not as_flag(text)[1], block.sample(it)))
        found |= dict.fromkeys(
            [it for it in ticked if says(pattern, block.heading(it))][-1:], field
        )
    known = {*fields.values(), *found.values()}
    sought = [field for field, other in table.sought.items() if other not in known]
    guesses = guessed(block, table, fields | found).items()
    return found | {it: field for it, field in guesses if table.missing(known) or field in sought}


def _question(block: Block, table: Table, column: int, likely: str) -> Question:
    fields = dict.fromkeys((likely, *table.needed))
    return Question(
        id=block.column_id(column),
        key="office.ask.column",
        values={"value": "; ".join(block.sample(column)[:2])[:120]},
        choices=(*(quoted(it, table.heading_of(it)) for it in fields), *choices(SKIP)),
        sheet=block.sheet.name,
        row=block.top,
        column=block.heading(column),
        cell=f"{letter(column)}{block.top}",
    )


def _remarks(block: Block, table: Table) -> list[Problem]:
    sheet, row = block.sheet.name, block.top
    told = [
        Problem(key="office.import.column_missing", sheet=sheet, row=row, column=heading)
        for heading in map(table.heading_of, table.missing(set(block.fields.values())))
    ]
    for it in block.headings:
        heading, cell = block.heading(it), f"{letter(it)}{row}"
        if it in block.fields and it in block.sheet.grid.hidden_columns:
            told.append(Problem(key="office.import.column_hidden", sheet=sheet, column=letter(it)))
        elif heading and it not in block.fields:
            twice = table.exact(heading) in block.fields.values()
            key = "office.import.column_twice" if twice else "office.import.column_unknown"
            told.append(Problem(key=key, sheet=sheet, row=row, column=heading, cell=cell))
    return told
