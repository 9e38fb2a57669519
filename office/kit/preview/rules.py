"""Turns an import's preview form into decisions, and selects the layouts to save."""

from collections.abc import Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from hub.web.typed_text import within
from office.kit.tabular.review import KEEP, SKIP, Decisions, Layout, Review, SeenTable

MAX_CELL_LENGTH = 2000  # characters of a corrected cell


class Labels(Struct, frozen=True):
    """What an import calls its tables and their fields, in the reader's language.

    A row may be moved among the tables that are `alike`; one of a `fixed` table can't be dropped.
    """

    tables: dict[str, str]
    fields: dict[str, dict[str, str]]
    alike: tuple[str, ...] = ()
    fixed: tuple[str, ...] = ()
    offered: dict[str, list[str]] = {}  # by `table-field`, where a cell takes one of a few words


def parse_action(form: Mapping[str, str]) -> tuple[str, str]:
    """Split the pressed button's value, `ACTION:TARGET`. Both are empty for the main button.

    The target is what the action applies to, such as a row's id.
    """
    action, _, target = form.get("do", "").partition(":")
    return action, target


def apply_form(
    before: Decisions, form: Mapping[str, str], review: Review, labels: Labels
) -> Decisions:
    """Return the decisions updated with the submitted form.

    The form has choices in `is:ID` and `answer:ID`, and corrections in `cell:FIELD:ROW`. Its button
    may keep or skip a row, `use` a suggestion, `undo` a decision or `forget` the saved layouts.
    """
    action, target = parse_action(form)
    submitted = dict((*_changed(form, "is:"), *_changed(form, "answer:")))
    submitted |= {target: action} if action in (KEEP, SKIP) else {}
    allowed = allowed_answers(review, labels)
    submitted = {id: value for id, value in submitted.items() if value in allowed.get(id, ())}
    # The fields of one kind of table mean nothing in another.
    obsolete = {
        column.id for table in review.tables if table.id in submitted for column in table.columns
    }
    answers = {
        id: value for id, value in (before.answers | submitted).items() if id not in obsolete
    }
    cell, _, suggestion = target.partition("=")
    fields = {**form, f"cell:{cell}": suggestion} if action == "use" else form
    cells = _corrected(before, fields, review, labels)
    if action == "undo":
        answers.pop(target, None)
        cells.pop(target, None)
    after = replace(before, answers=answers, cells=cells)
    return without_saved_layouts(after, review) if action == "forget" else after


def allowed_answers(review: Review, labels: Labels) -> dict[str, set[str]]:
    """Return the answers that each row, table, column and question can take."""
    allowed = {
        row.id: {KEEP, SKIP, *(labels.alike if row.table in labels.alike else ())}
        for row in review.rows
        if row.table not in labels.fixed
    }
    for table in review.tables:
        allowed[table.id] = {SKIP, *labels.tables}
        allowed |= {
            column.id: {SKIP, *labels.fields.get(table.table, ())} for column in table.columns
        }
    for question in review.questions:
        allowed.setdefault(question.id, set()).update(choice.value for choice in question.choices)
    return allowed


def prune_decisions(decisions: Decisions, review: Review) -> Decisions:
    """Drop the decisions that refer to a removed file."""
    ids = {item.id for item in review.rows} | {item.id for item in review.questions}
    ids = ids.union(*map(_ids, review.tables))
    return replace(
        decisions,
        answers={id: value for id, value in decisions.answers.items() if id in ids},
        cells={id: cells for id, cells in decisions.cells.items() if id in ids},
    )


def reused_signatures(review: Review) -> set[str]:
    return {table.signature for table in review.tables if table.remembered}


def without_saved_layouts(decisions: Decisions, review: Review) -> Decisions:
    used = reused_signatures(review)
    layouts = {key: layout for key, layout in decisions.layouts.items() if key not in used}
    return replace(decisions, layouts=layouts)


def layouts_to_save(review: Review, decisions: Decisions) -> dict[str, Layout]:
    """Return the layouts that were asked about, chosen or reused.

    A signature shared by two kinds of table, such as members and guests, is omitted.
    """
    settled = {*decisions.answers, *(question.id for question in review.questions)}
    layouts = {
        table.signature: table.layout()
        for table in review.tables
        if table.signature and (table.remembered or settled & _ids(table))
    }
    for table in review.tables:
        if table.signature in layouts and layouts[table.signature].table != table.table:
            del layouts[table.signature]
    return layouts


def _ids(table: SeenTable) -> set[str]:
    return {table.id, *(column.id for column in table.columns)}


def _changed(form: Mapping[str, str], prefix: str) -> Iterator[tuple[str, str]]:
    """Yield only the fields that the user changed, so that a stale page reverts nothing."""
    for name, value in form.items():
        if name.startswith(prefix) and value.split() != form.get(f"was:{name}", "").split():
            yield name.removeprefix(prefix), value


def _corrected(
    before: Decisions, form: Mapping[str, str], review: Review, labels: Labels
) -> dict[str, dict[str, str]]:
    cells = dict(before.cells)
    fields = {row.id: labels.fields.get(row.table, {}) for row in review.rows}
    for name, value in _changed(form, "cell:"):
        field, _, row = name.partition(":")
        if field in fields.get(row, ()):
            cells[row] = cells.get(row, {}) | {field: within(value.strip(), MAX_CELL_LENGTH)}
    return cells
