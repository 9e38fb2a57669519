"""Maps a table's columns to fields."""

from collections.abc import Container

from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import as_flag
from office.kit.tabular.column_shapes import guess_fields, mostly
from office.kit.tabular.findings import Findings, choices, literal_choice
from office.kit.tabular.grid import column_letter
from office.kit.tabular.name_columns import split_name_fields
from office.kit.tabular.problems import Problem
from office.kit.tabular.review import SKIP, Question
from office.kit.tabular.schema import Table
from office.kit.tabular.ticks import TickColumn
from office.kit.tabular.words import COMMON, search_words


def match_headings(block: Block, table: Table, without: Container[int] = ()) -> dict[int, str]:
    """Map columns to fields by heading. Among duplicates, prefer visible and exact matches."""
    hidden = set(block.sheet.grid.hidden_columns)
    fields: dict[int, str] = {}
    firsts: dict[str, int] = {}
    for index in sorted(
        block.headings,
        key=lambda column: (column in hidden, not table.exact(block.heading(column))),
    ):
        field = None if index in without else _field(table, block, index)
        if not field:
            continue
        first = firsts.setdefault(field, index)
        if first == index or (index not in hidden and _joins(block, table, field, first, index)):
            fields[index] = field
    for index in block.headings:
        if table.joined.get(fields.get(index - 1, "")) == " " and _spills(block, index):
            fields[index] = fields[index - 1]
    return dict(sorted((fields | split_name_fields(block, table, fields)).items()))


def _field(table: Table, block: Block, column: int) -> str | None:
    """Return the field that a column's heading names, or None.

    A heading in two rows is read as one, unless the upper row spans several columns.
    """
    heading = block.headings[column]
    spans = any(block.headings.get(column + by, ())[:1] == heading[:1] for by in (-1, 1))
    whole = None if spans else table.exact(" ".join(heading))
    if (
        heading
        and table.exact(heading[0]) in table.needed
        and search_words(COMMON.trait, heading[-1])
    ):
        return table.exact(heading[0])  # men's and women's names in a column each
    return whole or next(filter(None, map(table.field_of, reversed(heading))), None)


def _joins(block: Block, table: Table, field: str, first: int, other: int) -> bool:
    """Return whether a second column's text is joined to the first one's, as the same field.

    The schema must allow that. For a required field, both must also have the same top heading.
    """
    same = block.headings[first][0] == block.headings[other][0]
    return field in table.joined and (same or field not in table.needed)


def _spills(block: Block, column: int) -> bool:
    """Return whether a column without a heading holds the last words of its neighbour."""
    sample = block.sample(column)
    words = mostly(lambda text: text[0].isupper() and len(text.split()) < 3, sample)
    left = block.sample(column - 1)
    titled = mostly(lambda text: search_words(f"{COMMON.honorific}$", text), left)
    marks = mostly(lambda text: search_words(COMMON.trait, text), sample)
    repeats = mostly(lambda text: any(neighbour.endswith(f" {text}") for neighbour in left), sample)
    rest = words and 2 * len(sample) > len(left) and not (marks or repeats)
    return not block.headings[column] and (titled or rest)


def assign_columns(block: Block, findings: Findings, ticks: dict[int, TickColumn]) -> None:
    """Assign fields by the clerk's answers, a saved layout, the headings or a guess.

    An uncertain match raises a question. The result is stored in `block.fields`.
    """
    table = findings.schema.tables[block.table]
    decisions = findings.decisions
    fields = match_headings(block, table, ticks)
    ticked = {column: tick.field for column, tick in ticks.items()}
    for column in [column for column in fields if fields[column] in ticked.values()]:
        other = table.beside_ticks.get(fields.pop(column))
        if other and other not in fields.values():
            fields[column] = findings.put_question(_question(block, table, column, other))
    fields |= ticked
    layout = decisions.layouts.get(block.signature)
    if layout and layout.table == block.table:
        fields |= {
            column: was
            for column in block.headings
            if (was := layout.columns.get(column_letter(column)))
        }
        block.remembered = True
        # A saved layout may have kept only one half of a name.
        fields |= split_name_fields(block, table, fields)
    for column, field in _uncertain_fields(block, table, fields).items():
        sure = field not in table.needed and not block.form
        fields[column] = (
            field if sure else findings.put_question(_question(block, table, column, field))
        )
    for column in block.headings:
        answer = decisions.answers.get(block.column_id(column), "")
        if answer in table.columns and answer not in table.joined:
            beside = ticks if column in ticks else {}
            fields = {
                index: field
                for index, field in fields.items()
                if field != answer or index in beside
            }
        if answer in (*table.columns, SKIP):
            fields[column] = answer
    block.fields = {
        column: fields[column] for column in sorted(fields) if fields[column] in table.columns
    }
    findings.problems += _column_problems(block, table)


def _uncertain_fields(block: Block, table: Table, fields: dict[int, str]) -> dict[int, str]:
    alike = {
        table.like(block.heading(column)): column
        for column in block.headings
        if column not in fields
    }
    candidates = {
        column: field for field, column in alike.items() if field and field not in fields.values()
    }
    for field, pattern in table.marks.items():
        free = [
            column
            for column in block.headings
            if column not in fields and field not in fields.values()
        ]
        ticked = (
            column
            for column in free
            if mostly(lambda text: not as_flag(text)[1], block.sample(column))
        )
        candidates |= dict.fromkeys(
            [column for column in ticked if search_words(pattern, block.heading(column))][-1:],
            field,
        )
    assigned = {*fields.values(), *candidates.values()}
    sought = [field for field, other in table.sought.items() if other not in assigned]
    guesses = guess_fields(block, table, fields | candidates).items()
    return candidates | {
        column: field for column, field in guesses if table.missing(assigned) or field in sought
    }


def _question(block: Block, table: Table, column: int, likely: str) -> Question:
    fields = dict.fromkeys((likely, *table.needed))
    return Question(
        id=block.column_id(column),
        key="office.ask.column",
        values={"value": "; ".join(block.sample(column)[:2])[:120]},
        choices=(
            *(literal_choice(field, table.heading_of(field)) for field in fields),
            *choices(SKIP),
        ),
        sheet=block.sheet.name,
        row=block.top,
        column=block.heading(column),
        cell=f"{column_letter(column)}{block.top}",
    )


def _column_problems(block: Block, table: Table) -> list[Problem]:
    sheet = block.sheet.name
    row = block.top
    problems = [
        Problem(key="office.import.column_missing", sheet=sheet, row=row, column=heading)
        for heading in map(table.heading_of, table.missing(set(block.fields.values())))
    ]
    for column in block.headings:
        heading = block.heading(column)
        cell = f"{column_letter(column)}{row}"
        if column in block.fields and column in block.sheet.grid.hidden_columns:
            problems.append(
                Problem(
                    key="office.import.column_hidden", sheet=sheet, column=column_letter(column)
                )
            )
        elif heading and column not in block.fields:
            twice = table.exact(heading) in block.fields.values()
            key = "office.import.column_twice" if twice else "office.import.column_unknown"
            problems.append(Problem(key=key, sheet=sheet, row=row, column=heading, cell=cell))
    return problems
